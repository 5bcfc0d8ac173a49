using System.Text;
using SimGraph.Hosting;
using Xunit;
using static SimGraph.Tests.Hosting.Compose.ComposeFolder;

namespace SimGraph.Tests.Hosting.Compose;

/// <summary>Compose files and files of variables that were joined, copied from a web page, or saved in a legacy encoding.</summary>
public sealed class SavedComposeTests : IDisposable
{
    private const string WithVariables = Head + "    env_file: a.env";

    private readonly ComposeFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(Head + "x-simgraph:\n\u00A0\u00A0workload: app", "1.yaml:5: this line has a no-break space (U+00A0)")]
    [InlineData("services:\n\u00A0 app:\n\u00A0 \u00A0 build: App", "1.yaml:2: this line has a no-break space (U+00A0)")]
    [InlineData(Head + "    command:\n      -\u00A0a", "1.yaml:5: this line has a no-break space (U+00A0)")]
    [InlineData(Head + "    environment:\n      A\u200B: b", "1.yaml:5: this line has a zero-width space (U+200B)")]
    [InlineData(Head + "    environment:\n      A: b\u3000# why", "1.yaml:5: this line has an unusual space (U+3000)")]
    [InlineData(Head + "# end\uFEFFx-a: b", "1.yaml:4: this line has a byte order mark (U+FEFF) inside it")]
    public void An_invisible_character_in_the_structure_is_named(string text, string expected) =>
        Assert.StartsWith(expected, _folder.ErrorOf(() => _folder.Load(text)), StringComparison.Ordinal);

    [Fact]
    public void An_invisible_character_in_a_value_is_kept_and_noted_unless_it_is_in_quotes()
    {
        HostedSystem system = _folder.Load(Head + "    command: [5\u00A0kg, '\u00A0']");
        Assert.Equal(["5\u00A0kg", "\u00A0"], system.Services[1].Program.Arguments);
        Assert.Equal(
            "1.yaml:4: this value has a no-break space (U+00A0), which stays a part of it", _folder.Shorten(Assert.Single(system.Notes)));
    }

    [Fact]
    public void Files_of_variables_can_be_joined()
    {
        _folder.Write("a.env", "A=1\n\uFEFFB=2\nC=3\r\n");
        IReadOnlyDictionary<string, string> variables = _folder.App(WithVariables).Program.Environment;
        Assert.Equal(("1", "2", "3"), (variables["A"], variables["B"], variables["C"]));
    }

    [Theory]
    [InlineData("a.env", "A=b\nB=größe", 2)]
    [InlineData("1.yaml", Head + "    environment: { A: b } # größe", 4)]
    public void A_legacy_encoding_is_refused(string name, string text, int wrongLine)
    {
        _folder.Write("1.yaml", WithVariables);
        File.WriteAllText(_folder.PathOf(name), text, Encoding.Latin1);
        Assert.Equal(
            $"{name}:{wrongLine}: this line is not text in UTF-8; save the file as UTF-8",
            _folder.ErrorOf(() => _folder.LoadFiles("test.yaml", "1.yaml")));
    }

    [Theory]
    [InlineData("A=1\nB='b\nC=2", "a.env:2: the ' of this value is not closed")]
    [InlineData("A=\"a\nb\"\nB=\"b\nc\" d", "a.env:4: only a comment may follow the closing \"")]
    public void A_misplaced_quote_is_reported_with_its_line(string text, string expected)
    {
        _folder.Write("a.env", text);
        Assert.Equal(expected, _folder.ErrorOf(() => _folder.Load(WithVariables)));
    }

    [Fact]
    public void An_invisible_character_in_the_name_of_a_variable_is_named()
    {
        _folder.Write("a.env", "A=1\n\u200BB=2");
        Assert.Equal(
            "a.env:2: this line is not of the form NAME=VALUE; the line has a zero-width space (U+200B)",
            _folder.ErrorOf(() => _folder.Load(WithVariables)));
    }
}
