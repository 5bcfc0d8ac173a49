using SimGraph.Hosting.Model.Programs;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class HostedCommandTextTests
{
    private static readonly string Program = typeof(HostedCommandTextTests).Assembly.Location;

    [Fact]
    public void Quotes_keep_an_argument_together()
    {
        HostedCommand command = HostedCommandText.Parse($"n1='{Program}' --name \"a b\"  c'd e'f ''");
        Assert.Equal("n1", command.Machine);
        Assert.Equal(Program, command.Program);
        Assert.Equal(["--name", "a b", "cd ef", ""], command.Arguments);
    }

    [Fact]
    public void Formatted_arguments_round_trip()
    {
        string[] arguments = ["plain", "a b", "it's", "\"", "", "'\"'"];
        Assert.Equal(arguments, HostedCommandText.Parse(HostedCommandText.Format(new HostedCommand("n1", Program, arguments))).Arguments);
    }

    [Fact]
    public void Assignments_before_the_program_are_variables_and_the_working_folder()
    {
        HostedCommand parsed = HostedCommandText.Parse($"n1=A=1 'Db:Text=a=b /c' PWD=. EMPTY= '{Program}' B=2");
        foreach (HostedCommand command in (HostedCommand[])[parsed, HostedCommandText.Parse(HostedCommandText.Format(parsed))])
        {
            Assert.Equal(["A=1", "Db:Text=a=b /c", "EMPTY="], command.Variables);
            Assert.Equal(Environment.CurrentDirectory, command.WorkingFolder);
            Assert.Equal(Program, command.Program);
            Assert.Equal(["B=2"], command.Arguments);
        }
    }

    [Fact]
    public void A_missing_working_folder_is_refused() => Assert.Equal(
        "there is no working folder 'missing'",
        Assert.Throws<UsageException>(() => HostedCommandText.Parse($"n1=PWD=missing '{Program}'")).Message);

    [Fact]
    public void An_unquoted_path_with_spaces_is_refused_with_the_text_that_works()
    {
        using var folder = new TemporaryFolder();
        string program = Path.Join(folder.Path, "my new app.dll");
        File.WriteAllText(program, "");

        string message = Assert.Throws<UsageException>(() => HostedCommandText.Parse($"n1={program} --flag")).Message;

        Assert.EndsWith($"needs quotes of its own: \"n1='{program}'\"", message, StringComparison.Ordinal);
        Assert.Equal(program, HostedCommandText.Parse($"n1='{program}' --flag").Program);
    }

    [Theory]
    [InlineData("n1=A=1", "names no program")]
    [InlineData("program.dll", "NAME=PROGRAM")]
    [InlineData("=program.dll", "NAME=PROGRAM")]
    [InlineData("n1=", "names no program")]
    [InlineData("n1=missing.dll", "there is no program")]
    [InlineData("n1='open", "is not closed")]
    public void Other_forms_are_refused(string text, string message) =>
        Assert.Contains(message, Assert.Throws<UsageException>(() => HostedCommandText.Parse(text)).Message, StringComparison.Ordinal);
}
