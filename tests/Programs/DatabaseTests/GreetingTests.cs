using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Each route has one run, so a snapshot is used only if several tests share it.</summary>
public sealed class GreetingTests(GreetingHost host) : IClassFixture<GreetingHost>
{
    [Fact]
    public async Task Says_hello() => Assert.Equal("hello 0", await host.GetAsync("/hello"));

    [Theory]
    [InlineData("/bye")]
    public async Task Says_bye(string path) => Assert.Equal("bye 0", await host.GetAsync(path));
}
