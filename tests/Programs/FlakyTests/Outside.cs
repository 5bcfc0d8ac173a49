using System.Net;

namespace SimGraph.FlakyTests;

/// <summary>A test that cannot be simulated.</summary>
[TestClass]
public sealed class Outside
{
    [Test]
    public async Task Needs_a_host() => await Dns.GetHostAddressesAsync("payments.example");
}
