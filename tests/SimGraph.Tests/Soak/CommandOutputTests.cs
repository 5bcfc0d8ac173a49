using SimGraph.Hosting.Model.Plans;
using SimGraph.Soak;
using SimGraph.Soak.Scenarios;
using SimGraph.Soak.TestSuites;
using SimGraph.Tests.Shrinking;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>The files that commands write, and the text of programs that they print.</summary>
public sealed class CommandOutputTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("repro 1 --scenario errands --picture")]
    [InlineData("repro 1 --scenario errands --trace")]
    [InlineData("repro 1 --scenario errands --history")]
    [InlineData("check missing.txt --model graph --picture")]
    public void A_file_that_cannot_be_written_is_refused_before_the_work_starts(string command)
    {
        (string, string)[] cases =
            [(_folder.Path, "it is a folder"), (Path.Join(_folder.Path, "a", "b"), "there is no folder"), (string.Empty, "is empty")];
        string[] words = command.Split(' ');
        foreach ((string path, string reason) in cases)
        {
            CommandRun run = CommandRun.Of([new ErrandScenario()], [.. words, path]);
            Assert.Equal((1, string.Empty), (run.ExitCode, run.Out));
            Assert.Matches($"^simgraph: {words[^1]}: .* cannot be written: .*{reason}", run.Error);
        }
    }

    [Theory]
    [InlineData("host --machine me=Missing.dll --seed 1 --trace")]
    [InlineData("test Missing.dll --filter Any --seed 1 --picture")]
    [InlineData("test Missing.dll --filter Any --seed 1 --trace")]
    [LinuxOnly("these commands host programs")]
    public void Hosting_commands_check_their_files_first_too(string command) =>
        A_file_that_cannot_be_written_is_refused_before_the_work_starts(command);

    [Fact]
    public void An_output_replaces_neither_another_one_nor_the_recording_and_a_refused_command_changes_no_file()
    {
        (string old, string fresh) = (Path.Join(_folder.Path, "old.simgraph"), Path.Join(_folder.Path, "fresh"));
        File.WriteAllText(old, "recorded");

        CommandRun twice = CommandRun.Of([new ErrandScenario()], "repro", "1", "--picture", fresh, "--trace", fresh);
        CommandRun input = CommandRun.Of([new ErrandScenario()], "repro", old, "--picture", old);

        Assert.Contains("--picture and --trace each need a file of their own", twice.Error, StringComparison.Ordinal);
        Assert.Contains("would be overwritten", input.Error, StringComparison.Ordinal);
        Assert.Equal("recorded", File.ReadAllText(Assert.Single(Directory.GetFiles(_folder.Path))));
    }

    [Theory]
    [InlineData("--picture", "repro 1 --scenario absent")]
    [InlineData("--trace", "repro 1 --scenario absent")]
    [InlineData("--picture", "check absent.txt --model graph")]
    public void The_export_of_an_earlier_run_does_not_outlive_a_command_that_fails(string option, string command)
    {
        string path = Path.Join(_folder.Path, "export");
        CommandRun.Of([new ErrandScenario()], "repro", "1", "--scenario", "errands", option, path);
        Assert.True(File.Exists(path));

        Assert.Equal(1, CommandRun.Of([new ErrandScenario()], [.. command.Split(' '), option, path]).ExitCode);

        Assert.False(File.Exists(path));
    }

    [Theory]
    [InlineData("1.0 me | Authorization: Basic aHVudGVyMg==", "1.0 me | Authorization: ***")]
    [InlineData("1.0 me | Host=db;Password=hunter2;Timeout=2", "1.0 me | Host=db;Password=***;Timeout=2")]
    [InlineData("1.0 me | \e[2J\e[31mpassword\e[0m=hunter2\a\u202E", "1.0 me | password=***")]
    public void The_live_output_of_a_program_has_no_secrets_and_no_escapes(string printed, string expected)
    {
        using var output = new StringWriter();
        Terminal.Of(output, TextWriter.Null, isInteractive: false, CancellationToken.None).WriteProgramOutput(printed);
        Assert.Equal(expected + Environment.NewLine, output.ToString());
    }

    [Fact]
    public void The_reason_why_a_test_always_fails_has_no_secrets() =>
        Assert.Equal(["cannot open Host=db;Password=***"], TestText.Lines("cannot open Host=db;Password=hunter2\nat Open()", 1));

    [Theory]
    [InlineData(true, 5, "'extra_hosts' of 's4' has no effect")]
    [InlineData(false, 3, "and 3 more notes, which --verbose lists")]
    [LinuxOnly("Compose files describe hosted programs")]
    public void The_notes_of_a_Compose_file_leave_a_pass_short(bool listsAll, int count, string last)
    {
        string file = Path.Join(_folder.Path, "compose.yaml");
        string program = typeof(CommandOutputTests).Assembly.Location;
        IEnumerable<string> services = Enumerable.Range(0, 5).Select(i => $"  s{i}: {{ build: '{program}', extra_hosts: [a=b] }}");
        File.WriteAllLines(file, ["services:", .. services, "x-simgraph: { workload: s4 }"]);
        using var notes = new StringWriter();

        HostedScenarios.Load([file], new HostedPlan(), notes, listsAll, TestContext.Current.CancellationToken);

        string[] lines = notes.ToString().TrimEnd().Split('\n');
        Assert.Equal(count, lines.Length);
        Assert.Contains(last, lines[^1], StringComparison.Ordinal);
    }
}
