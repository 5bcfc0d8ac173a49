using SimGraph.Hosting.Model.Channel;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class RecordCodecTests
{
    private static readonly Drawing Original = new(new Circle("red", 1), [new Label("red", "hello"), new Circle("green", 2), null]);

    [Fact]
    public void An_abstract_record_keeps_its_type_and_the_fields_of_its_base()
    {
        Drawing decoded = RecordCodec.Decode<Drawing>(RecordCodec.Encode(Original));

        Assert.Equal(Original.First, decoded.First);
        Assert.Equal(Original.Others, decoded.Others);
    }

    [Fact]
    public void A_copy_substitutes_the_fields_of_a_base_record()
    {
        Drawing copy = RecordCodec.Copy(Original, static value => value is "red" ? "blue" : null);

        Assert.Equal(new Circle("blue", 1), copy.First);
        Assert.Equal([new Label("blue", "hello"), new Circle("green", 2), null], copy.Others);
    }

    private abstract record Shape(string Color);

    private sealed record Circle(string Color, int Radius) : Shape(Color);

    private sealed record Label(string Color, string Text) : Shape(Color);

    private sealed record Drawing(Shape First, IReadOnlyList<Shape?> Others);
}
