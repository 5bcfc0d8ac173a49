using SimGraph.Tests.Hosting;

/// <summary>
/// Lets tests run code inside a private runtime. The runtime looks this class up by name, without a namespace, and runs it before the
/// program.
/// </summary>
internal static class StartupHook
{
    public static void Initialize()
    {
        if (Environment.GetEnvironmentVariable(LinksInside.Variable) is { } program)
        {
            LinksInside.Print(program);
            Environment.Exit(0);
        }

        SimulatorInside.Run();
    }
}
