using SimGraph.Tests.Hosting;

/// <summary>
/// The runtime finds this class by its name, without a namespace, and runs it before a program: so tests get into a private runtime.
/// </summary>
internal static class StartupHook
{
    public static void Initialize() => SimulatorInside.Run();
}
