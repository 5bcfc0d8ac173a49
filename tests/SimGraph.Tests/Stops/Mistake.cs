namespace SimGraph.Tests.Stops;

/// <summary>The mistakes that the components of <see cref="StopTestTests"/> can make.</summary>
public enum Mistake
{
    None,
    LoopIsNotAwaited,
    LoopLacksToken,
    HandlersAreForgotten,
    ReadLacksToken,
    QueueIsNotDrained,
    CallForgetsWork,
    FileStaysOpen,
    TimerKeepsRunning,
    SecondStopReturnsEarly,
    StopMissesStart,
    ReconnectLacksToken,
    LoopThrows,
    RefreshIsForgotten,
    FailedOpenLeavesLoop,
    FailedStopLeavesLoop,
    FailedRunLeavesHandlers,
}
