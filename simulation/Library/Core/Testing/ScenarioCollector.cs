using SimGraph.Simulation.Exploration;

namespace SimGraph.Simulation.Testing;

/// <summary>
/// Takes the scenarios out of a test method. While it collects, each <see cref="TestEntryPointAttribute">entry point</see> hands over what
/// it would run, and returns at once.
/// </summary>
internal static class ScenarioCollector
{
    private static readonly AsyncLocal<Action<object>?> Receiver = new();

    public static bool IsCollecting => Receiver.Value is not null;

    /// <summary>Returns true if the scenario was collected. The entry point must then return without running it.</summary>
    public static bool TryCollect(IScenario scenario) => TryCollectSubject(scenario);

    /// <summary>Like <see cref="TryCollect"/>, for an entry point that runs something other than a scenario.</summary>
    public static bool TryCollectSubject(object subject)
    {
        Action<object>? receive = Receiver.Value;
        receive?.Invoke(subject);
        return receive is not null;
    }

    /// <summary>Calls a test, and passes each subject of an entry point to a receiver, also across awaits.</summary>
    public static void Collect(Action test, Action<object> receive)
    {
        Action<object>? outer = Receiver.Value;
        Receiver.Value = receive;
        try
        {
            test();
        }
        finally
        {
            Receiver.Value = outer;
        }
    }
}
