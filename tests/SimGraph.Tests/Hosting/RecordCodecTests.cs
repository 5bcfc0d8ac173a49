using SimGraph.Hosting.Model.Channel;

namespace SimGraph.Tests.Hosting;

public sealed class RecordCodecTests
{
    private static readonly Drawing Original = new(new Circle("red", 1), [new Label("red", "hello"), new Circle("green", 2), null]);

    [Fact]
    public void AnAbstractRecordKeepsItsTypeAndTheFieldsOfItsBase()
    {
        Drawing decoded = RecordCodec.Decode<Drawing>(RecordCodec.Encode(Original));

        Assert.Equal(Original.First, decoded.First);
        Assert.Equal(Original.Others, decoded.Others);
    }

    [Fact]
    public void ACopySubstitutesTheFieldsOfABaseRecord()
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
