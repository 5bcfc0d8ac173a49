using System.Runtime.Versioning;
using SimGraph.Soak.Results;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

[LinuxOnly("the tests use links, modes and descriptors")]
[SupportedOSPlatform("linux")]
public sealed class OutputFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public OutputFileTests() => Directory.CreateDirectory(PathOf("real/inner"));

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_file_is_replaced_as_a_whole_behind_its_links_and_keeps_its_mode(bool isBaseline)
    {
        const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        File.WriteAllText(PathOf("real/file"), "old");
        File.SetUnixFileMode(PathOf("real/file"), Private);
        File.CreateSymbolicLink(PathOf("real/inner/link"), "../file");
        Directory.CreateSymbolicLink(PathOf("folder"), "real/inner");
        using var earlierReader = new StreamReader(PathOf("real/file"));
        var baseline = new Baseline();

        if (isBaseline)
        {
            baseline.Write(PathOf("folder/link"));
        }
        else
        {
            new OutputFile(PathOf("folder/link")).Write(baseline.ToText());
        }

        Assert.Equal(("old", baseline.ToText()), (earlierReader.ReadToEnd(), File.ReadAllText(PathOf("real/file"))));
        Assert.Equal("../file", new FileInfo(PathOf("folder/link")).LinkTarget);
        Assert.Equal(Private, File.GetUnixFileMode(PathOf("real/file")));
    }

    [Fact]
    public void A_name_that_leaves_no_room_for_a_temporary_one_is_written_in_place()
    {
        string path = PathOf(new string('a', 255));

        new OutputFile(path).Write("new");

        Assert.Equal("new", File.ReadAllText(path));
    }

    [Fact]
    public void A_descriptor_gets_only_the_last_text_and_keeps_what_it_has()
    {
        using var log = new FileStream(PathOf("log"), FileMode.Create, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        log.Write("before "u8);
        string path = $"/dev/fd/{log.SafeFileHandle.DangerousGetHandle()}";
        var files = new ResultFiles([ResultFile.Text("--lines", path)], TextWriter.Null);

        files.Begin();
        files.Publish("--lines", static _ => "first");
        files.Publish("--lines", static _ => "last");

        Assert.Equal(0, files.Close(0));
        Assert.Equal("before last", File.ReadAllText(PathOf("log")));
    }

    [Fact]
    public void The_summary_of_a_step_keeps_the_text_of_other_commands_and_stays_within_its_limit()
    {
        string path = PathOf("summary");
        File.WriteAllText(path, "before\n");
        var file = new OutputFile(path, stepSummary: path);

        file.Write("running\n");
        File.AppendAllText(path, "after\n");
        file.Write("done\n");
        Assert.Equal("before\n\ndone\nafter\n", File.ReadAllText(path));

        file.Write(string.Concat(Enumerable.Repeat("→\n", 1 << 19)));
        Assert.InRange(new FileInfo(path).Length, 1 << 19, 1 << 20);
        Assert.EndsWith("`--junit` lists everything.\nafter\n", File.ReadAllText(path), StringComparison.Ordinal);
    }

    private string PathOf(string name) => Path.Join(_folder.Path, name);
}
