using SimGraph.Simulation.Testing;

/// <summary>The runtime calls this by name, before the Main of a <see cref="TestProcess"/> or a <see cref="RepeatCommand"/>.</summary>
internal static class StartupHook
{
    public static void Initialize()
    {
        // A program that the test starts must not inherit the hook.
        Environment.SetEnvironmentVariable(TestProcess.HooksName, null);
        if (TestProcess.IsChild)
        {
            TestProcess.Serve();
            Environment.Exit(0);
        }

        FalseSuccess.RequireTest();
    }
}
