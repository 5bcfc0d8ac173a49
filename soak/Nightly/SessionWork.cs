using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Nightly;

/// <summary>Describes what a command asks of a build. Only commands with the same description share a session.</summary>
internal static class SessionWork
{
    /// <summary>The commit, the names of what is explored, and the options that decide what a failure is.</summary>
    public static string Describe(IReadOnlyList<IScenario> scenarios, SoakOptions options)
    {
        SecretValues? secrets = scenarios is [HostedScenario hosted] ? hosted.Secrets.Values : null;
        List<string> words =
        [
            options.Revision, .. scenarios.Select(static one => one.Name), .. options.Suites.Select(static one => $"{one}"),
            .. options.ComposeFiles, .. options.HostOptions.Select(word => Secrets.Hide(secrets?.Hide(word) ?? word)), .. options.Tests,
        ];
        if (options.InjectsFaults)
        {
            words.Add("--faults");
        }

        // An accepted finding is not stored, so its run would look clean to a command with another baseline.
        if (!options.Baseline.IsEmpty)
        {
            words.Add($"--baseline {StableHash.Of(string.Join('\n', options.Baseline.Entries)):x16}");
        }

        return string.Join(' ', words);
    }
}
