// An endpoint's view of a request: typed access to its parts, and helpers to send a complete response. A missing or invalid part fails the
// request with a message that names the part.

using System.Buffers;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;
using SimGraph.Http.Access;
using SimGraph.Http.Audit;
using SimGraph.Http.Json;
using SimGraph.Http.Routing;
using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;

namespace SimGraph.Http;

/// <summary>One request in progress. Used by one task.</summary>
/// <param name="exchange">The underlying exchange.</param>
/// <param name="route">The matched route.</param>
/// <param name="target">The parsed path and query string.</param>
/// <param name="bodyBytesMax">The maximum body size.</param>
/// <param name="reader">Reads the local graph, and has the memory of the request.</param>
/// <param name="cancellation">Cancelled when the client disconnects, the request times out or the node stops.</param>
/// <param name="closing">Cancelled as soon as shutdown begins, because shutdown does not wait for the rest of a body.</param>
internal sealed class HttpCall(
    IHttpExchange exchange, HttpRoute route, DecodedTarget target, int bodyBytesMax, BudgetedReader reader, CancellationToken cancellation,
    CancellationToken closing)
{
    public IHttpExchange Exchange { get; } = exchange;

    /// <summary>The response writer for streaming routes.</summary>
    public JsonLines Lines { get; } = new(exchange, reader.Memory);

    public BudgetedReader Reader => reader;

    /// <summary>Whatever grows with the request or its response is reserved here first. It is returned when the request ends.</summary>
    public MemoryLease Memory => reader.Memory;

    /// <summary>
    /// A health check must not be refused, and neither must the response to a change that has been made. The reservation for a command
    /// also covers its response.
    /// </summary>
    private MemoryLease ResponseMemory => route.IsUrgent || route.Role == AccessRole.Write ? MemoryLease.Unlimited : Memory;

    public CancellationToken Cancellation { get; } = cancellation;

    /// <summary>Null for a read-only request, or if there is no audit log.</summary>
    public AuditedExchange? Audited { private get; init; }

    /// <inheritdoc cref="AuditedExchange.BeginChangeAsync"/>
    public Task BeginChangeAsync() => Audited?.BeginChangeAsync() ?? Task.CompletedTask;

    /// <summary>Returns a variable segment of the path.</summary>
    public string Segment(string name)
    {
        int at = route.Segments.IndexOf($"{{{name}}}");
        return target.Path[at];
    }

    /// <summary>Parses a variable segment of the path as an id.</summary>
    public ElementId Element(string name) => ReadId(Segment(name), name);

    /// <summary>Returns a query parameter, or null if it is absent.</summary>
    public string? Text(string name) => target.Find(name);

    /// <summary>Parses a query parameter as an id; returns the smallest id if it is absent.</summary>
    public ElementId Id(string name) => Text(name) is { } text ? ReadId(text, name) : default;

    public long Number(string name, long missing, long min, long max)
    {
        if (Text(name) is not { } text)
        {
            return missing;
        }

        return long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long number) && number >= min && number <= max
            ? number
            : throw HttpProblemException.BadRequest($"{name}={text}: a number from {min} to {max} is required");
    }

    /// <summary>Maps a query parameter to one of the choices; the first choice is the default.</summary>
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
            $"{name}={text}: one of {string.Join(", ", choices.ToArray().Select(static choice => choice.Word))} is required");
    }

    /// <summary>Parses a query parameter as a property value: as JSON if possible, otherwise as a literal string.</summary>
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
            return ConvertJson(document.RootElement, GraphJson.ReadValue, name);
        }
    }

    /// <summary>Reads and parses the JSON body.</summary>
    /// <param name="read">
    /// Converts the JSON. A <see cref="FormatException"/> or <see cref="ArgumentException"/> is reported to the client.
    /// </param>
    public async Task<T> ReadAsync<T>(Func<JsonElement, T> read)
    {
        ReadOnlyMemory<byte> body = await ReceiveAsync(ReadWholeAsync, Cancellation);
        using JsonFootprint footprint = ReserveForParsing(body);
        EscapedText.Check(body.Span);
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
            return ConvertJson(document.RootElement, read, "body");
        }
    }

    public Task RespondAsync(int status, Action<Utf8JsonWriter> write, params ImmutableArray<KeyValuePair<string, string>> headers) =>
        RespondAsync(Exchange, status, "application/json", write, headers, ResponseMemory, Cancellation);

    /// <summary>Responds with 204 No Content.</summary>
    public async Task RespondAsync(params ImmutableArray<KeyValuePair<string, string>> headers) =>
        await Exchange.BeginAsync(new HttpHead(204, null, null) { Headers = headers }, Cancellation);

    /// <summary>Responds with a JSON object.</summary>
    public static async Task RespondAsync(
        IHttpExchange exchange, int status, string contentType, Action<Utf8JsonWriter> write,
        ImmutableArray<KeyValuePair<string, string>> headers, MemoryLease memory, CancellationToken cancellation)
    {
        var body = new LeasedBuffer(memory, LargeIntegers.CopiesFor(exchange));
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

    /// <summary>The header with the log index of a write, or of the state in an export.</summary>
    public static KeyValuePair<string, string> IndexHeader(ulong index) =>
        new("SimGraph-Index", index.ToString(CultureInfo.InvariantCulture));

    /// <summary>Builds a value from client input, and reports an <see cref="ArgumentException"/> as a bad request.</summary>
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

    /// <summary>Reads the next chunk of a long body, which must arrive before the deadline. Empty at the end of the body.</summary>
    public Task<ReadOnlyMemory<byte>> ReadPartAsync(long offset, CancellationToken deadline) =>
        ReceiveAsync(token => Exchange.ReadBodyPartAsync(offset, token), deadline);

    private async ValueTask<ReadOnlyMemory<byte>> ReadWholeAsync(CancellationToken token) =>
        await Exchange.ReadBodyAsync(bodyBytesMax, token)
            ?? throw new HttpProblemException(413, "body-too-long", $"the body has more than {bodyBytesMax} bytes: split the command");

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
            throw TooSlow("it was incomplete when the request timed out");
        }
    }

    private JsonFootprint ReserveForParsing(ReadOnlyMemory<byte> body)
    {
        JsonFootprint footprint = ConvertJson(body, static json => JsonFootprint.Of(json.Span), "body");
        Memory.Reserve(footprint.Bytes);
        return footprint;
    }

    private static HttpProblemException TooSlow(string reason) =>
        new(408, "body-too-slow", $"the client sent its body too slowly: {reason}; nothing was applied");

    private static T ConvertJson<TJson, T>(TJson json, Func<TJson, T> read, string what)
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
