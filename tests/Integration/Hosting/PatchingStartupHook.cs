using SimGraph.Tests.Hosting;

/// <summary>
/// Lets tests run code inside a private runtime. The runtime looks this class up by name, without a namespace, and runs it before the
/// program.
/// </summary>
internal static class StartupHook
{
    public static void Initialize() => SimulatorInside.Run();
}
