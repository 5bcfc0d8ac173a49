using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Campaigns.Selection;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.HttpFiles;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

/// <summary>The options that decide which tests exist, and what surrounds them in every run.</summary>
internal sealed record SuiteSetup
{
    public BuildOptions Build { get; init; } = new();

    public string[] Filters { get; init; } = [];

    public string[] Compose { get; init; } = [];

    /// <summary>The files that have the variables of Compose files, in place of <c>.env</c>.</summary>
    public string[] VariableFiles { get; init; } = [];

    /// <summary>Whether the web projects get generated requests even if they have tests.</summary>
    public bool Generates { get; init; }

    /// <summary>The folder for generated requests; null if none are generated.</summary>
    public string? GeneratedFolder { get; init; }

    /// <summary>See <see cref="HttpSuite.Environment"/>.</summary>
    public string? HttpEnvironment { get; init; }

    /// <summary>The folder for the results of trials; null if none are kept.</summary>
    public string? ResultsFolder { get; init; }

    /// <summary>Whether a trial is left out if that folder has its result, and nothing that it has used has changed.</summary>
    public bool ReusesResults { get; init; }

    /// <summary>Whether the private runtime is precompiled first, so that later commands start faster.</summary>
    public bool Precompiles { get; init; }

    /// <summary>The time zone and the culture that the user has chosen.</summary>
    public RunCalendar Region { get; init; } = new();

    /// <summary>Replaces the <c>.runsettings</c> file of each project.</summary>
    public string? SettingsFile { get; init; }

    /// <summary>The run settings after <c>--</c>.</summary>
    public string[] Settings { get; init; } = [];

    /// <exception cref="FormatException">The settings are malformed.</exception>
    public RunSettings SettingsOf(BuiltTests? tests) => new(SettingsFile ?? tests?.SettingsFile, Settings);

    /// <summary>The command that repeats a run. It names the project of the assembly, if there is one.</summary>
    public string CommandOf(BuiltTests tests, TestRun run) => CommandOf(tests, ReproduceCommand.OptionsOf(run));

    /// <summary>The same for the result of <see cref="ReproduceCommand.OptionsOf"/>.</summary>
    public string CommandOf(BuiltTests tests, string selection) => string.Join(' ', (string[])
    [
        ReproduceCommand.ForTests(tests.Source, selection, Compose, VariableFiles),
        .. Region.Options(),
        .. HttpEnvironment is null ? [] : (string[])["--http-env", ReproduceCommand.Quote(HttpEnvironment)],
        .. tests.Options.Arguments().Select(ReproduceCommand.Quote),
        .. SettingsFile is null ? [] : (string[])["--settings", ReproduceCommand.Quote(SettingsFile)],
    ]) + ReproduceCommand.SettingsSuffix(Settings);
}
