using System.Text;
using System.Text.Json;
using SimGraph.Http;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Tests.Http;

/// <summary>An in-memory HTTP exchange. It stores the response, and can simulate a slow or disconnecting client.</summary>
#pragma warning disable CA1001 // The source holds no timer and no handle.
internal sealed class MemoryExchange(string method, string target, string? body = null) : IHttpExchange
#pragma warning restore CA1001
{
    private readonly CancellationTokenSource _aborted = new();
    private readonly MemoryStream _answer = new();
    private IPlatform? _slow;
    private TimeSpan _pause;

    public string Method => method;

    public string Target => target;

    public string Client => "tester";

    public CancellationToken Aborted => _aborted.Token;

    /// <summary>The request headers.</summary>
    public Dictionary<string, string> Headers { get; init; } = [];

    public ReadOnlyMemory<byte> Body { get; init; } = Encoding.UTF8.GetBytes(body ?? string.Empty);

    /// <summary>If set, supplies the request body instead of <see cref="Body"/>, to simulate a slow or failing upload.</summary>
    public Func<CancellationToken, Task<byte[]>>? Upload { get; init; }

    /// <summary>The response's status and headers; null until the response begins.</summary>
    public HttpHead? Head { get; private set; }

    /// <summary>True if the server aborted the response.</summary>
    public bool IsCut { get; private set; }

    public int Status => Head?.Status ?? 0;

    public string Text => Encoding.UTF8.GetString(_answer.ToArray());

    public string[] Lines => Text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    public JsonElement Json => JsonElement.Parse(Text);

    /// <summary>The error code of a problem response; null for other responses.</summary>
    public string? Code => Head?.ContentType == "application/problem+json" ? Json.GetProperty("code").GetString() : null;

    /// <summary>Makes the client pause before each chunk of a streamed response.</summary>
    public MemoryExchange Slowly(IPlatform platform, TimeSpan pause)
    {
        _slow = platform;
        _pause = pause;
        return this;
    }

    public void HangUp() => _aborted.Cancel();

    public void Cut() => IsCut = true;

    public string? Header(string name) => Headers.GetValueOrDefault(name);

    public async ValueTask<ReadOnlyMemory<byte>?> ReadBodyAsync(int bytesMax, CancellationToken cancellationToken)
    {
        ReadOnlyMemory<byte> sent = Upload is null ? Body : await Upload(cancellationToken);
        return sent.Length <= bytesMax ? sent : default(ReadOnlyMemory<byte>?);
    }

    public ValueTask BeginAsync(HttpHead head, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Assert.Null(Head);
        Head = head;
        return ValueTask.CompletedTask;
    }

    public async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        Assert.NotNull(Head);
        cancellationToken.ThrowIfCancellationRequested();
        if (_slow is { } platform && Head.Length is null)
        {
            await platform.Clock.DelayAsync(_pause, cancellationToken);
        }

        _answer.Write(bytes.Span);
        Assert.True(Head.Length is null || _answer.Length <= Head.Length, "the response exceeds its declared length");
    }
}
