namespace SimGraph.FlakyTests;

/// <summary>The second test passes only after the first.</summary>
[TestClass]
public sealed class Ordered
{
    private static readonly List<string> Users = [];

    [Test]
    public void Adds_a_user() => Users.Add("ada");

    [Test]
    public void Sees_the_user() => Expect.True(Users.Contains("ada"));
}
