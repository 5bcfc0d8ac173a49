namespace SimGraph.FlakyTests;

internal static class Settings
{
    public static string Currency = "EUR";
}

[TestClass]
public sealed class StaticWriter
{
    [Test]
    public void Changes_a_static()
    {
        Settings.Currency = "USD";
        Expect.Equal("USD", Settings.Currency);
        Settings.Currency = "EUR";
    }
}

/// <summary>Fails only while <see cref="StaticWriter"/> runs at the same time.</summary>
[TestClass]
public sealed class StaticReader
{
    [Test]
    public void Reads_the_static() => Expect.Equal("EUR", Settings.Currency);
}
