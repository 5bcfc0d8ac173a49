namespace SimGraph.Properties.Storage;

/// <summary>Implemented by workloads whose component must detect flipped bits even if it was not stopped.</summary>
internal interface IRotAfterCrashCheck : IRotCheck
{
    /// <summary>Whether the component can tell damage from a torn write, if the power fails at a moment with this expectation.</summary>
    bool NoticesRotAfterPowerLoss(object expectation);
}
