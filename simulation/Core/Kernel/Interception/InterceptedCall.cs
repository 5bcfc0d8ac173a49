namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>What a patched method of .NET asks the run of its thread. The patcher compiles this file too, and lists the methods.</summary>
internal enum InterceptedCall
{
    QueueWork,
    TakeBackWork,
    Resume,
    ResumeInContext,
    FailTask,
    ChangeTimer,
    DeleteTimer,
    HoldTimer,
    HoldWeakly,
    GetUtcNow,
    GetTimestamp,
    GetTickCount,
    GetTickCount64,
    NewGuid,
    NextNumber,
    FillNumbers,
    FillSecret,
    GetVariable,
    GetFolder,
    SendRequest,
    DisposeHandler,
    StartThread,
    Sleep,
    CreateHandle,
    OpenFile,
    ChangeFile,
}
