using System.CommandLine;
using SimGraph.Properties;
using SimGraph.Soak;
using SimGraph.Soak.Commands.Help;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class GroupedHelpTests
{
    private static readonly RootCommand Root =
        new SimGraphApp(ScenarioCatalog.All, Terminal.Of(TextWriter.Null, TextWriter.Null, false, default)).Build();

    [Fact]
    public void Each_option_is_listed_once_under_a_topic() => Assert.All(Root.Subcommands.Where(OptionGroups.Has), static command =>
    {
        using var output = new StringWriter();
        new GroupedHelp(output, width: 100).Write(command);
        string[] lines = output.ToString().Split("Usage:")[1].Split(Environment.NewLine);
        string[] labels = [.. lines.Where(static line => line is [' ', ' ', '-', ..]).Select(static line => line.Split("  ")[1])];

        Assert.DoesNotContain($"{OptionGroups.Other}:", lines);
        Assert.All(lines, static line => Assert.InRange(line.Length, 0, 100));
        foreach (Option option in command.Options.Where(static option => !option.Hidden))
        {
            string label = Assert.Single(labels, label => label.Split(' ', ',').Contains(option.Name));
            Assert.Equal(option is not (Option<bool> or Option<bool?>), label is [.., not '<', '>']);
        }
    });

    [Fact]
    public void Faults_come_first() => Assert.Matches(
        @"(?s)Usual options:\n  --faults .*Reports:.*\[default:\s+artifacts].*Examples:",
        CommandRun.Of(ScenarioCatalog.All, "test", "--help").Out);

    [Theory]
    [InlineData("--sarif")]
    [InlineData("--markdown")]
    public void Each_command_with_JUnit_has_the_other_formats(string name) => Assert.All(
        Root.Subcommands.Where(static command => command.Options.Any(static option => option.Name == "--junit")),
        command => Assert.Contains(command.Options, option => option.Name == name));
}
