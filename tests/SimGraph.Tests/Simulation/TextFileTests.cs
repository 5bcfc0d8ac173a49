using System.Text;
using SimGraph.Simulation.TextFiles;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class TextFileTests
{
    private static readonly string[] Encodings = ["utf-8", "utf-16", "utf-16BE", "utf-32", "utf-32BE"];

    // In UTF-16, U+4E0A and U+0D0A contain the bytes of line breaks. The long line does not fit into the first buffer.
    private static readonly string[] Sample = ["a = größe", string.Empty, "b = \u4E0A\u0D0A\U0001F4A9\uFFFD", new('c', 40_000), "d = 1"];

    [Theory, Slow]
    [InlineData("\n")]
    [InlineData("\r\n")]
    [InlineData("\r")]
    public void Files_in_any_two_encodings_can_be_joined_with_or_without_marks(string lineBreak)
    {
        string text = string.Concat(Sample.Select(line => line + lineBreak));
        foreach (Encoding first in Encodings.Select(Encoding.GetEncoding))
        {
            Assert.Equal(Sample, Read(first.GetBytes(text)));
            Assert.Equal([.. Sample, "e = 2"], Read([.. first.Preamble, .. first.GetBytes(text), .. "e = 2"u8]));
            Assert.Equal(["e = 2", .. Sample], Read([.. "e = 2\n"u8, .. first.GetBytes(text)]));
            foreach (Encoding second in Encodings.Select(Encoding.GetEncoding))
            {
                byte[] joined = [.. first.Preamble, .. first.GetBytes(text), .. second.Preamble, .. second.GetBytes(text)];
                Assert.Equal([.. Sample, .. Sample], Read(joined));
            }
        }
    }

    [Theory]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void A_line_whose_bytes_are_also_ASCII_stays_in_its_encoding(string name)
    {
        string[] lines = ["a = 1", "あいうえおかきくけこ", "b = 東京"];
        Assert.Equal(lines, Read(Encoding.GetEncoding(name).GetBytes(string.Join("\r\n", lines))));
    }

    [Theory]
    [InlineData("FFFE2300")]
    [InlineData("610062006300")]
    public void A_line_in_UTF_16_cannot_swallow_lines_in_UTF_8(string hex)
    {
        byte[] bytes = [.. "a = 1\n"u8, .. Convert.FromHexString(hex), .. "\nan_important_name = 2\nc = 34\n"u8];
        TextFileException error = Assert.Throws<TextFileException>(() => Read(bytes));
        Assert.Equal((2, "this line begins in UTF-16 and continues in UTF-8; save the file as UTF-8"), (error.Line, error.Problem));
    }

    [Fact]
    public void Any_bytes_of_a_line_can_be_written_back()
    {
        var random = new Random(1);
        byte[] choices = [(byte)'a', 0x80, 0x9F, 0xA9, 0xB2, 0xC3, 0xE9, 0xED, 0xF0, 0xFF];
        for (int i = 0; i < 2000; i++)
        {
            byte[] bytes = [(byte)'#', .. random.GetItems(choices, 8)];
            Assert.Equal(bytes, InvalidBytes.Encode(Assert.Single(Read(bytes))));
        }
    }

    [Fact]
    public void An_invalid_byte_is_not_confused_with_a_character()
    {
        Assert.Null(InvalidBytes.ProblemOf("\U0001F4A9\uFFFD"));
        Assert.Equal("\U0001F4A9" + @"\xE9!", InvalidBytes.Reveal(InvalidBytes.Decode([.. "\U0001F4A9"u8, 0xE9, .. "!"u8])));
    }

    [Theory]
    [InlineData("610A626300", "0x00")]
    [InlineData("FFFE61000A006200FF", "UTF-16: a character is invalid or cut off")]
    [InlineData("FFFE61000A00620000D8", "UTF-16: a character is invalid or cut off")]
    public void What_is_not_text_is_refused_with_its_line(string hex, string problem)
    {
        TextFileException error = Assert.Throws<TextFileException>(() => Read(Convert.FromHexString(hex)));
        Assert.Equal(2, error.Line);
        Assert.Contains(problem, error.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Lines_are_read_as_they_are_needed()
    {
        using var stream = new Pipe(Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat("line\n", 1000))));
        Assert.Equal("line", TextFile.Lines(stream).First().Text);
        Assert.InRange(stream.Position, 5, 100);
    }

    private static string[] Read(byte[] bytes)
    {
        using var stream = new Pipe(bytes);
        return [.. TextFile.Lines(stream).Select(static line => line.Text)];
    }

    /// <summary>Returns so few bytes at a time that reads end within marks, characters and line breaks.</summary>
    private sealed class Pipe(byte[] bytes) : MemoryStream(bytes)
    {
        public override int Read(Span<byte> buffer) => base.Read(buffer[..Math.Min(buffer.Length, 3)]);
    }
}
