using Xunit;

namespace SimGraph.Tests;

/// <summary>
/// Programs that tests need besides the SDK. A test whose program is absent is skipped. With <c>TEST_REQUIRE_PROGRAMS=1</c>, which
/// <c>.ci/run</c> sets, it fails instead.
/// </summary>
internal static class InstalledPrograms
{
    public const string RequireVariable = "TEST_REQUIRE_PROGRAMS";

    /// <summary>The path of a program, searched in PATH and then in the given folders; null if it is absent.</summary>
    public static string? Find(string program, params IEnumerable<string> folders) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries).Concat(folders)
            .Select(folder => Path.Join(folder, OperatingSystem.IsWindows() ? $"{program}.exe" : program)).FirstOrDefault(File.Exists);

    /// <summary>The path of a program. Ends the test if it is absent.</summary>
    public static string Require(string program, params IEnumerable<string> folders)
    {
        string? path = Find(program, folders);
        RequireThat(path is not null, program);
        return path!;
    }

    /// <summary>Ends the test if a program is absent. For callers that locate the program themselves.</summary>
    public static void RequireThat(bool isInstalled, string program)
    {
        string problem = $"the program {program} is not installed";
        Assert.True(isInstalled || Environment.GetEnvironmentVariable(RequireVariable) != "1", problem);
        Assert.SkipUnless(isInstalled, problem);
    }
}
