namespace SimGraph.TestRunner;

/// <summary>The run settings, which the process receives as arguments such as <c>--NUnit.DefaultTimeout=5000</c>.</summary>
internal static class EngineSettings
{
    public static Dictionary<string, string> Parameters => Section("TestRunParameters");

    public static Dictionary<string, string> Section(string name)
    {
        Dictionary<string, string> values = [];
        string prefix = $"--{name}.";
        foreach (string argument in Environment.GetCommandLineArgs())
        {
            if (argument.StartsWith(prefix, StringComparison.OrdinalIgnoreCase) && argument.Split('=', 2) is [var path, var value])
            {
                values[path[prefix.Length..]] = value;
            }
        }

        return values;
    }

    /// <summary>Whether one of these settings, written as <c>PATH=VALUE</c>, is given.</summary>
    public static bool HasAny(params string[] settings) =>
        settings.Any(static setting => Environment.GetCommandLineArgs().Contains($"--{setting}", StringComparer.OrdinalIgnoreCase));
}
