using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Routes;

namespace SimGraph.Rules.Outcomes;

// Each value has a place, such as "path 2", "query user", "header Idempotency-Key" or "body $.items[0].sku". Plans and recordings name
// places, because a value may be a secret, and may differ in the next run.
/// <summary>Reads and replaces the values of an HTTP request: in its parameters, its idempotency key, and its JSON or form.</summary>
internal static class RequestValues
{
    private const int Letters = 26, Digits = 10, HexDigits = 16;

    public static List<(string Place, string Value)> Of(RequestMessage message)
    {
        List<(string, string)> values = [];
        _ = Replace(message, (place, value) =>
        {
            values.Add((place, value));
            return value;
        });
        return values;
    }

    /// <summary>Replaces the values at some places by new ones of the same form. Each number gives other values.</summary>
    public static RequestMessage WithFresh(RequestMessage message, IReadOnlyList<string> places, int number)
    {
        // A request may have its key twice, as in the path and in the body.
        string[] keys = [.. Of(message).Where(one => places.Contains(one.Place)).Select(static one => one.Value)];
        return Replace(message, (place, value) =>
            places.Contains(place) || (IsDistinctive(value) && keys.Contains(value)) ? Fresh(value, number) : value);
    }

    /// <summary>Multiplies the number at a place.</summary>
    public static RequestMessage WithMultiple(RequestMessage message, string? place, int factor) => Replace(message, (at, value) =>
        at == place && decimal.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number)
            ? (number * factor).ToString(CultureInfo.InvariantCulture)
            : value);

    /// <summary>Gives a <see cref="PartnerRole.Successor"/> the key that another request has.</summary>
    public static RequestMessage WithKeyOf(RequestMessage successor, RequestMessage request)
    {
        string? old = At(successor, successor.SharedKey), key = At(request, successor.Keys[0]);
        return Replace(successor, (place, value) =>
            place == successor.SharedKey || (IsDistinctive(value) && value == old) ? key ?? value : value);
    }

    /// <summary>Returns the name by which the application knows a place, such as <c>{tenant}</c> for "path 2".</summary>
    public static string NameOf(string place, Route route) => place.Split(' ', 2) switch
    {
        ["path", var index] => route.Pattern?.Split('/').ElementAtOrDefault(int.Parse(index, CultureInfo.InvariantCulture)) ?? "path",
        var words => words[^1],
    };

    public static string? At(RequestMessage message, string? place) => Of(message).Find(one => one.Place == place).Value;

    /// <summary>Whether two equal values of this form are unlikely to be a coincidence, as two small numbers are.</summary>
    public static bool IsDistinctive(string value) => value.Length > 2;

    /// <summary>Keeps the length and the kinds of characters of a text, so that an address or a GUID stays valid.</summary>
    public static string Fresh(string value, int number)
    {
        if (value is not ['0', _, ..] && long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out long whole))
        {
            return ((decimal)whole + number).ToString(CultureInfo.InvariantCulture);
        }

        char[] text = [.. value];
        bool isGuid = Guid.TryParse(value, out _);
        int end = value.Contains('@', StringComparison.Ordinal) ? value.IndexOf('@', StringComparison.Ordinal) : value.Length;
        for (int index = end - 1; index >= 0 && number > 0; index--)
        {
            (char first, int count) = text[index] switch
            {
                >= '0' and <= '9' => ('0', Digits),
                >= 'a' and <= 'z' => ('a', isGuid ? HexDigits - Digits : Letters),
                >= 'A' and <= 'Z' => ('A', isGuid ? HexDigits - Digits : Letters),
                var other => (other, 1),
            };
            text[index] = (char)(first + ((text[index] - first + number) % count));
            number /= count;
        }

        return new string(text);
    }

    /// <param name="message">A request with its route.</param>
    /// <param name="replace">Receives each place and its value, and returns the new value.</param>
    private static RequestMessage Replace(RequestMessage message, Func<string, string, string> replace)
    {
        byte[] body = Convert.FromBase64String(message.Body);
        body = message.Headers.Any(static header => header.Contains("x-www-form-urlencoded", StringComparison.OrdinalIgnoreCase))
            ? Encoding.UTF8.GetBytes(ReplaceFields(Encoding.UTF8.GetString(body), "form", replace))
            : ReplaceJson(body, replace);
        return message with
        {
            Body = Convert.ToBase64String(body),
            Url = ReplaceUrl(message, replace),
            Headers = [.. message.Headers.Select(ReplaceHeader)],
        };

        string ReplaceHeader(string header) => header.Split(':', 2) switch
        {
            ["Content-Length", _] => $"Content-Length:{body.Length}",
            [var name, var value] when HttpConversation.IsIdempotencyKey(header) => $"{name}:{replace($"header {name}", value)}",
            _ => header,
        };
    }

    private static string ReplaceUrl(RequestMessage message, Func<string, string, string> replace)
    {
        var url = new Uri(message.Url);
        string[] literals = (message.Route.Pattern ?? url.AbsolutePath).Split('/');
        IEnumerable<string> path = url.AbsolutePath.Split('/').Select((segment, index) =>
            literals.Contains(segment, StringComparer.OrdinalIgnoreCase) ? segment : ReplaceEscaped(segment, $"path {index}", replace));
        string? query = url.Query is ['?', .. var fields] ? $"?{ReplaceFields(fields, "query", replace)}" : null;
        return url.GetLeftPart(UriPartial.Authority) + string.Join('/', path) + query;
    }

    private static string ReplaceFields(string fields, string part, Func<string, string, string> replace) => string.Join(
        '&',
        fields.Split('&').Select(field => field.Split('=', 2) is [var name, var value] && !FormTokens.IsToken(value)
            ? $"{name}={ReplaceEscaped(value.Replace("+", "%20", StringComparison.Ordinal), $"{part} {name}", replace)}"
            : field));

    private static string ReplaceEscaped(string escaped, string place, Func<string, string, string> replace)
    {
        string value = Uri.UnescapeDataString(escaped), replaced = replace(place, value);
        return replaced == value ? escaped : Uri.EscapeDataString(replaced);
    }

    private static byte[] ReplaceJson(byte[] body, Func<string, string, string> replace)
    {
        try
        {
            JsonNode? root = body is [] ? null : JsonNode.Parse(body);
            bool hasChanged = false;
            foreach (JsonNode leaf in LeavesOf(root).Where(static leaf => leaf.Parent is not null).ToArray())
            {
                string value = leaf.ToString(), replaced = replace($"body {leaf.GetPath()}", value);
                if (replaced != value)
                {
                    hasChanged = true;
                    leaf.ReplaceWith(leaf.GetValueKind() == JsonValueKind.Number ? JsonNode.Parse(replaced) : JsonValue.Create(replaced));
                }
            }

            return hasChanged ? Encoding.UTF8.GetBytes(root!.ToJsonString()) : body;
        }
        catch (Exception failure) when (failure is JsonException or ArgumentException or InvalidOperationException)
        {
            // It is no JSON, has a member twice, or is no valid Unicode.
            return body;
        }
    }

    private static IEnumerable<JsonNode> LeavesOf(JsonNode? node) => node?.GetValueKind() switch
    {
        JsonValueKind.Object => node.AsObject().SelectMany(static member => LeavesOf(member.Value)),
        JsonValueKind.Array => node.AsArray().SelectMany(LeavesOf),
        JsonValueKind.String or JsonValueKind.Number => [node],
        _ => [],
    };
}
