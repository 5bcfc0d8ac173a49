using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>These routes call no server, so they get only simultaneous copies.</summary>
public sealed class GreetingTests(GreetingHost host) : IClassFixture<GreetingHost>
{
    [Fact]
    public async Task Says_hello() => Assert.Equal("hello 0", await host.GetAsync("/hello"));

    [Theory]
    [InlineData("/bye")]
    public async Task Says_bye(string path) => Assert.Equal("bye 0", await host.GetAsync(path));
}
