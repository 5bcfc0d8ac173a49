using System.Text;
using SimGraph.Simulation.TextFiles;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class TextFileTests
{
    private static readonly string[] Sample =
        ["a = größe", string.Empty, "b = \u4E0A\u0D0A\u0A17\u0A41\U0001F4A9\uFFFF\u0085", new('c', 40_000)];

    [Theory]
    [InlineData("utf-8", "\n")]
    [InlineData("utf-16", "\r\n")]
    [InlineData("utf-16BE", "\r")]
    [InlineData("utf-32", "\r\n")]
    [InlineData("utf-32BE", "\n")]
    public void Files_with_the_same_byte_order_mark_can_be_joined(string name, string lineBreak)
    {
        Encoding encoding = Encoding.GetEncoding(name);
        byte[] file = [.. encoding.Preamble, .. encoding.GetBytes(string.Concat(Sample.Select(line => line + lineBreak)))];
        byte[] joined = [.. file, .. file];

        Assert.Equal([.. Sample, .. Sample], TextFile.Lines(new MemoryStream(joined), "a"));
        Assert.Equal([.. Sample, .. Sample], TextFile.Lines(new Pipe(joined), "a"));
        Assert.Equal([.. Sample, .. Sample, string.Empty], TextFile.Read(joined, "a").Split('\n'));
    }

    [Theory]
    [InlineData("610A62E90A63")]
    [InlineData("EFBBBF610A62E9")]
    [InlineData("610A62006300")]
    [InlineData("610AFFFE6200")]
    [InlineData("FFFE61000A006200FF")]
    [InlineData("FFFE61000A00620000D8")]
    [InlineData("FFFE61000A00413D310A")]
    [InlineData("FFFE61000A00413D31320D0A62000A00")]
    [InlineData("FEFF0061000A413D310A")]
    public void What_is_not_text_is_refused_with_its_file_and_line(string hex)
    {
        const string Expected = "a.txt:2: this line is not text in UTF-8; save the file as UTF-8";
        byte[] bytes = Convert.FromHexString(hex);

        Assert.Equal(Expected, Assert.Throws<UsageException>(() => TextFile.Read(bytes, "a.txt")).Message);
        Assert.Equal(Expected, Assert.Throws<UsageException>(() => TextFile.Lines(new Pipe(bytes), "a.txt").ToList()).Message);
    }

    [Fact]
    public void A_pipe_is_read_as_its_lines_are_needed()
    {
        using var stream = new Pipe([.. "line\n"u8, 0xE9, .. new byte[100_000]]);

        Assert.Equal("line", TextFile.Lines(stream, "-").First());
        Assert.InRange(stream.Position, 5, 10_000);
        Assert.Throws<UsageException>(() => TextFile.Lines(new Pipe([0xE9]), "-").First());
    }

    private sealed class Pipe(byte[] bytes) : MemoryStream(bytes)
    {
        public override bool CanSeek => false;
    }
}
