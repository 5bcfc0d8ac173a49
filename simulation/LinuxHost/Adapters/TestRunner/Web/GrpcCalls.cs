using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace SimGraph.TestRunner.Web;

/// <summary>Lets a unary gRPC call look like any other request, although its HTTP status is always 200.</summary>
internal static class GrpcCalls
{
    private const string StatusHeader = "grpc-status";
    private const int FrameBytes = 5;

    public static bool IsGrpc(string? contentType) => contentType?.StartsWith("application/grpc", StringComparison.Ordinal) == true;

    /// <summary>gRPC-Web does not count, because its status is in the body.</summary>
    public static bool IsUnary(HttpRequest request, IServiceProvider services) =>
        request.ContentType?.Contains("grpc-web", StringComparison.Ordinal) == false
        && (services.GetService<EndpointDataSource>()?.Endpoints ?? []).OfType<RouteEndpoint>()
            .Where(endpoint => endpoint.RoutePattern.RawText == request.Path.Value)
            .SelectMany(static endpoint => endpoint.Metadata)
            .Any(static one => one.GetType().Name == "GrpcMethodMetadata" && Read(Read(one, "Method"), "Type")?.ToString() == "Unary");

    public static int StatusOf(HttpResponse response) => StatusOf(
        (string?)response.Headers[StatusHeader]
            ?? response.HttpContext.Features.Get<IHttpResponseTrailersFeature>()?.Trailers[StatusHeader],
        response.StatusCode);

    public static int StatusOf(HttpResponseMessage response) => StatusOf(
        response.Headers.Concat(response.TrailingHeaders).FirstOrDefault(static header => header.Key == StatusHeader).Value?.First(),
        (int)response.StatusCode);

    /// <summary>Writes the fields of a Protocol Buffers message as JSON, with their numbers as names.</summary>
    public static byte[] ToJson(byte[] body)
    {
        using var reader = new BinaryReader(new MemoryStream(body) { Position = FrameBytes });
        List<(int Number, string Value)> fields = [];
        try
        {
            while (reader.BaseStream.Position < body.Length)
            {
                int tag = reader.Read7BitEncodedInt();
                fields.Add((tag >> 3, ReadValue(reader, wireType: tag & 7)));
            }
        }
        catch (Exception exception) when (exception is FormatException or EndOfStreamException)
        {
            // It is compressed, or has another encoding.
            return body[FrameBytes..];
        }

        IEnumerable<string> members =
            from one in fields
            group one.Value by one.Number into values
            select $"\"{values.Key}\":{(values.Count() == 1 ? values.First() : $"[{string.Join(',', values)}]")}";
        return Encoding.UTF8.GetBytes($"{{{string.Join(',', members)}}}");
    }

    private static string ReadValue(BinaryReader reader, int wireType) => wireType switch
    {
        0 => reader.Read7BitEncodedInt64().ToString(CultureInfo.InvariantCulture),
        1 => reader.ReadInt64().ToString(CultureInfo.InvariantCulture),
        5 => reader.ReadInt32().ToString(CultureInfo.InvariantCulture),
        2 when reader.Read7BitEncodedInt() is >= 0 and var length && length < reader.BaseStream.Length =>
            $"\"{System.Text.Json.JsonEncodedText.Encode(Encoding.UTF8.GetString(reader.ReadBytes(length)))}\"",
        _ => throw new FormatException(),
    };

    private static object? Read(object? owner, string property) => owner?.GetType().GetProperty(property)?.GetValue(owner);

    // The mapping of google.rpc.Code.
    private static int StatusOf(string? code, int ofHttp) => code switch
    {
        null or "0" => ofHttp,
        "3" or "9" or "11" => StatusCodes.Status400BadRequest,
        "16" => StatusCodes.Status401Unauthorized,
        "7" => StatusCodes.Status403Forbidden,
        "5" => StatusCodes.Status404NotFound,
        "6" or "10" => StatusCodes.Status409Conflict,
        "8" => StatusCodes.Status429TooManyRequests,
        "14" => StatusCodes.Status503ServiceUnavailable,
        _ => StatusCodes.Status500InternalServerError,
    };
}
