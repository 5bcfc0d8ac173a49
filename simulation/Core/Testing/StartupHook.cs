using SimGraph.Simulation.Testing;

/// <summary>The runtime calls this class, by its name, before the Main of a <see cref="TestProcess"/>.</summary>
internal static class StartupHook
{
    public static void Initialize()
    {
        if (TestProcess.IsChild)
        {
            TestProcess.Serve();
            Environment.Exit(0);
        }
    }
}
