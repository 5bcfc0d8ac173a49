using System.Globalization;

namespace SimGraph.Tests;

/// <summary>Environment variables with which nightly runs vary and extend the tests.</summary>
internal static class NightlySettings
{
    public static int Read(string name, int otherwise) =>
        int.TryParse(Environment.GetEnvironmentVariable(name), NumberStyles.None, CultureInfo.InvariantCulture, out int value) ? value
            : otherwise;
}
