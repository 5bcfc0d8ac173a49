// Runs scenarios/*.txt. With UPDATE_GOLDEN=1 in the environment, the recorded output is rewritten instead of compared. Review the diff
// before committing it.

using System.Text;
using Xunit;

namespace SimGraph.Tests.Cluster;

public sealed class ConsensusScenarioTests
{
    private const string Separator = "----";

    public static TheoryData<string> Scenarios()
    {
        TheoryData<string> names = [];
        foreach (string path in Directory.GetFiles(RepositoryFiles.Find("tests", "Database", "Cluster", "scenarios"), "*.txt")
            .Order(StringComparer.Ordinal))
        {
            names.Add(Path.GetFileNameWithoutExtension(path));
        }

        return names;
    }

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void A_scenario_matches_its_recording(string name)
    {
        string path = Path.Combine(RepositoryFiles.Find("tests", "Database", "Cluster", "scenarios"), name + ".txt");
        string recorded = File.ReadAllText(path).ReplaceLineEndings("\n");
        string actual = Replay(recorded);
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
        {
            File.WriteAllText(path, actual);
            return;
        }

        Assert.Equal(recorded, actual);
    }

    /// <summary>A planted defect refers to this test, and needs one without parameters.</summary>
    [Fact]
    public void A_late_message_is_not_credited_to_a_replacement_folder() => A_scenario_matches_its_recording("folders_late_message");

    /// <summary>A planted defect refers to this test too.</summary>
    [Fact]
    public void A_learner_forgets_a_silent_leader() => A_scenario_matches_its_recording("learner_loses_leader");

    /// <summary>Blocks are separated by empty lines. Lines that begin with # are comments and are preserved.</summary>
    private static string Replay(string recorded)
    {
        ConsensusScenario scenario = new();
        StringBuilder actual = new();
        foreach (string block in recorded.Split("\n\n", StringSplitOptions.RemoveEmptyEntries))
        {
            actual.Append(actual.Length > 0 ? "\n" : string.Empty);
            foreach (string line in block.Trim('\n').Split('\n'))
            {
                if (line == Separator)
                {
                    break;
                }

                actual.Append(line).Append('\n');
                if (!line.StartsWith('#'))
                {
                    actual.Append(Separator).Append('\n').Append(scenario.Run(line));
                    break;
                }
            }
        }

        return actual.ToString();
    }
}
