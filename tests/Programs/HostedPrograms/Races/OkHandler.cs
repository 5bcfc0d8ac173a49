namespace SimGraph.HostedPrograms.Races;

/// <summary>Answers every request without a network.</summary>
internal sealed class OkHandler : HttpMessageHandler
{
    public static Uri Address { get; } = new("http://localhost/");

    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
        Task.FromResult(new HttpResponseMessage());
}
