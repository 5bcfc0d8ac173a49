using Microsoft.AspNetCore.Mvc.Testing;
using Xunit;

namespace Ledger.Tests;

public sealed class Cases(WebApplicationFactory<Program> factory) : IClassFixture<WebApplicationFactory<Program>>
{
    [Fact]
    public Task Code() => PostAsync("/code");

    [Fact]
    public Task Lambda() => PostAsync("/lambda");

    [Fact]
    public Task Setting() => PostAsync("/setting");

    [Fact]
    public Task Variable() => PostAsync("/variable");

    [Fact]
    public Task Attribute() => PostAsync("/attribute");

    [Fact]
    public Task Recovery() => PostAsync("/recovery");

    [Fact]
    public Task Schema() => PostAsync("/schema");

    private async Task PostAsync(string path)
    {
        using HttpClient client = factory.CreateClient();
        using HttpResponseMessage answer = await client.PostAsync(path, content: null);
        Assert.True(answer.IsSuccessStatusCode);
    }
}
