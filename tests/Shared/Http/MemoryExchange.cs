using System.Text;
using System.Text.Json;
using SimGraph.Http;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Tests.Http;

/// <summary>A request without a server: keeps the answer, reads it as fast as it is told to, and may hang up.</summary>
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

    /// <summary>The headers of the request.</summary>
    public Dictionary<string, string> Headers { get; init; } = [];

    /// <summary>What the client sends after the head.</summary>
    public ReadOnlyMemory<byte> Body { get; init; } = Encoding.UTF8.GetBytes(body ?? string.Empty);

    /// <summary>How the body arrives, if not at once and whole.</summary>
    public Func<CancellationToken, Task<byte[]>>? Upload { get; init; }

    /// <summary>What came before the answer; null before it began.</summary>
    public HttpHead? Head { get; private set; }

    /// <summary>True when the server broke the answer off.</summary>
    public bool IsCut { get; private set; }

    public int Status => Head?.Status ?? 0;

    public string Text => Encoding.UTF8.GetString(_answer.ToArray());

    public string[] Lines => Text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    public JsonElement Json => JsonDocument.Parse(Text).RootElement;

    /// <summary>Of an answer that says what is wrong.</summary>
    public string? Code => Head?.ContentType == "application/problem+json" ? Json.GetProperty("code").GetString() : null;

    /// <summary>The client takes its time for each piece of a stream.</summary>
    public MemoryExchange Slowly(IPlatform platform, TimeSpan pause)
    {
        _slow = platform;
        _pause = pause;
        return this;
    }

    /// <summary>The client hangs up.</summary>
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
        Assert.True(Head.Length is null || _answer.Length <= Head.Length, "the answer is longer than it said");
    }
}
