// A request as an endpoint sees it: parts of it by name and kind, and the answer in one piece. Whatever is missing or makes no sense ends
// the request with a text that names it.

using System.Buffers;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;
using SimGraph.Http.Json;
using SimGraph.Http.Routing;
using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Graph;

namespace SimGraph.Http;

/// <summary>One request under way. Used by one task.</summary>
/// <param name="exchange">The request and its answer.</param>
/// <param name="route">What it asks for.</param>
/// <param name="target">Its address.</param>
/// <param name="bodyBytesMax">Longest body.</param>
/// <param name="cancellation">Cancelled when the client is gone, the time is up or the node stops.</param>
/// <param name="closing">Cancelled as soon as the node begins to stop, which does not wait for the rest of a body.</param>
internal sealed class HttpCall(
    IHttpExchange exchange, Route route, RequestTarget target, int bodyBytesMax, CancellationToken cancellation, CancellationToken closing)
{
    /// <summary>The request and its answer.</summary>
    public IHttpExchange Exchange { get; } = exchange;

    /// <summary>The answer of a stream.</summary>
    public JsonLines Lines { get; } = new(exchange);

    /// <summary>Cancelled when the client is gone, the time is up or the node stops.</summary>
    public CancellationToken Cancellation { get; } = cancellation;

    /// <summary>A variable segment of the path.</summary>
    public string Segment(string name)
    {
        int at = route.Segments.IndexOf($"{{{name}}}");
        return target.Path[at];
    }

    /// <summary>A variable segment of the path that is an id.</summary>
    public ElementId Element(string name) => ReadId(Segment(name), name);

    /// <summary>A parameter; null when it is not there.</summary>
    public string? Text(string name) => target.Find(name);

    /// <summary>A parameter that is an id; the smallest one when it is not there.</summary>
    public ElementId Id(string name) => Text(name) is { } text ? ReadId(text, name) : default;

    /// <summary>A parameter that is a number.</summary>
    public long Number(string name, long missing, long min, long max)
    {
        if (Text(name) is not { } text)
        {
            return missing;
        }

        return long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long number) && number >= min && number <= max
            ? number
            : throw HttpProblemException.BadRequest($"{name}={text}: a number from {min} to {max} is wanted");
    }

    /// <summary>A parameter that is one of some words; the first one when it is not there.</summary>
    public T Choice<T>(string name, params ReadOnlySpan<(string Word, T Meaning)> choices)
    {
        string? text = Text(name);
        foreach ((string word, T meaning) in choices)
        {
            if (text is null || text == word)
            {
                return meaning;
            }
        }

        throw HttpProblemException.BadRequest(
            $"{name}={text}: one of {string.Join(", ", choices.ToArray().Select(static choice => choice.Word))} is wanted");
    }

    /// <summary>A parameter that is a property value: JSON, or else a text as it stands.</summary>
    public PropertyValue? Value(string name)
    {
        if (Text(name) is not { } text)
        {
            return null;
        }

        EscapedText.Check(Encoding.UTF8.GetBytes(text));
        JsonDocument document;
        try
        {
            document = JsonDocument.Parse(text);
        }
        catch (JsonException)
        {
            return PropertyValue.From(text);
        }

        using (document)
        {
            return Understand(document.RootElement, GraphJson.ReadValue, name);
        }
    }

    /// <summary>Reads the body, which is JSON.</summary>
    /// <param name="read">Makes something of it; a <see cref="FormatException"/> or an <see cref="ArgumentException"/> is told to the
    /// client.</param>
    public async Task<T> ReadAsync<T>(Func<JsonElement, T> read)
    {
        ReadOnlyMemory<byte> body = await ReceiveAsync(ReadWholeAsync, Cancellation);
        JsonDocument document;
        try
        {
            document = JsonText.Parse(body);
        }
        catch (FormatException exception)
        {
            throw HttpProblemException.BadRequest($"body: {exception.Message}");
        }

        using (document)
        {
            return Understand(document.RootElement, read, "body");
        }
    }

    /// <summary>Answers with an object.</summary>
    public Task RespondAsync(int status, Action<Utf8JsonWriter> write, params ImmutableArray<KeyValuePair<string, string>> headers) =>
        RespondAsync(Exchange, status, "application/json", write, headers, Cancellation);

    /// <summary>Answers that it is done.</summary>
    public async Task RespondAsync(params ImmutableArray<KeyValuePair<string, string>> headers) =>
        await Exchange.BeginAsync(new HttpHead(204, null, null) { Headers = headers }, Cancellation);

    /// <summary>Answers a request with an object.</summary>
    public static async Task RespondAsync(
        IHttpExchange exchange, int status, string contentType, Action<Utf8JsonWriter> write,
        ImmutableArray<KeyValuePair<string, string>> headers, CancellationToken cancellation)
    {
        var body = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(body, JsonLines.WriterOptions))
        {
            writer.WriteStartObject();
            write(writer);
            writer.WriteEndObject();
        }

        body.Write("\n"u8);
        ReadOnlyMemory<byte> json = LargeIntegers.AsPreferred(exchange, body.WrittenMemory);
        await exchange.BeginAsync(new HttpHead(status, contentType, json.Length) { Headers = headers }, cancellation);
        await exchange.WriteAsync(json, cancellation);
    }

    /// <summary>Makes something whose parts came from the client; what exceeds a limit is told to him.</summary>
    public static T Checked<T>(Func<T> make)
    {
        try
        {
            return make();
        }
        catch (ArgumentException exception)
        {
            throw HttpProblemException.BadRequest(exception.Message);
        }
    }

    /// <summary>Reads the next part of a long body, which must arrive before a deadline; nothing at its end.</summary>
    public Task<ReadOnlyMemory<byte>> ReadPartAsync(long offset, CancellationToken deadline) =>
        ReceiveAsync(token => Exchange.ReadBodyPartAsync(offset, token), deadline);

    private async ValueTask<ReadOnlyMemory<byte>> ReadWholeAsync(CancellationToken token)
    {
        ReadOnlyMemory<byte> body = await Exchange.ReadBodyAsync(bodyBytesMax, token)
            ?? throw new HttpProblemException(413, "body-too-long", $"the body has more than {bodyBytesMax} bytes: split the command");
        EscapedText.Check(body.Span);
        return body;
    }

    private async Task<ReadOnlyMemory<byte>> ReceiveAsync(
        Func<CancellationToken, ValueTask<ReadOnlyMemory<byte>>> read, CancellationToken deadline)
    {
        using var either = new LinkedCancellation(deadline, closing);
        try
        {
            return await read(either.Token);
        }
        catch (RequestBodyException exception)
        {
            throw exception.IsTooSlow
                ? TooSlow(exception.Message)
                : new HttpProblemException(400, "body-malformed", $"the body is malformed: {exception.Message}; nothing was applied");
        }
        catch (OperationCanceledException) when (closing.IsCancellationRequested)
        {
            throw HttpProblemException.Stopping();
        }
        catch (OperationCanceledException) when (!Exchange.Aborted.IsCancellationRequested)
        {
            throw TooSlow("it was not whole when the time for the request was over");
        }
    }

    private static HttpProblemException TooSlow(string reason) =>
        new(408, "body-too-slow", $"the client sent its body too slowly: {reason}; nothing was applied");

    private static T Understand<T>(JsonElement json, Func<JsonElement, T> read, string what)
    {
        try
        {
            return read(json);
        }
        catch (Exception exception) when (exception is FormatException or ArgumentException)
        {
            throw HttpProblemException.BadRequest($"{what}: {exception.Message}");
        }
    }

    private static ElementId ReadId(string text, string what) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ulong id)
        ? new ElementId(id)
        : throw HttpProblemException.BadRequest($"{what} '{text}': an id is a whole number");
}
