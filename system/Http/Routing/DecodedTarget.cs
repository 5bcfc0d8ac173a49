using System.Collections.Immutable;
using System.Globalization;
using System.Text;

namespace SimGraph.Http.Routing;

/// <summary>The decoded path segments and query parameters of a request.</summary>
internal sealed class DecodedTarget
{
    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);
    private readonly ImmutableArray<KeyValuePair<string, string>> _parameters;

    private DecodedTarget(ImmutableArray<string> path, ImmutableArray<KeyValuePair<string, string>> parameters)
    {
        Path = path;
        _parameters = parameters;
    }

    /// <summary>The path segments after the leading slash; one empty segment for the root.</summary>
    public ImmutableArray<string> Path { get; }

    /// <summary>The parameter names, in request order.</summary>
    public IEnumerable<string> Names => _parameters.Select(static parameter => parameter.Key);

    public static DecodedTarget Parse(string target)
    {
        int question = target.IndexOf('?', StringComparison.Ordinal);
        string path = question < 0 ? target : target[..question];
        string query = question < 0 ? string.Empty : target[(question + 1)..];
        return new DecodedTarget(
            [.. path.TrimStart('/').Split('/').Select(Decode)],
            [.. query.Split('&', StringSplitOptions.RemoveEmptyEntries).Select(ReadParameter)]);
    }

    /// <summary>Returns a parameter, or null if it is absent.</summary>
    /// <exception cref="HttpProblemException">The parameter is duplicated.</exception>
    public string? Find(string name)
    {
        string? found = null;
        foreach ((string key, string value) in _parameters)
        {
            if (key == name)
            {
                found = found is null ? value : throw HttpProblemException.BadRequest($"the parameter {name} is duplicated");
            }
        }

        return found;
    }

    private static KeyValuePair<string, string> ReadParameter(string text)
    {
        int equals = text.IndexOf('=', StringComparison.Ordinal);
        return equals < 0 ? new(Unescape(text), string.Empty) : new(Unescape(text[..equals]), Unescape(text[(equals + 1)..]));
    }

    private static string Unescape(string text) => Decode(text.Replace('+', ' '));

    /// <summary>Undoes percent-encoding. A percent sign without two hex digits after it is taken literally, as clients expect.</summary>
    private static string Decode(string text)
    {
        try
        {
            byte[] bytes = Strict.GetBytes(text);
            int length = 0;
            for (int i = 0; i < bytes.Length; i++)
            {
                if (bytes[i] == '%' && i + 2 < bytes.Length
                    && byte.TryParse(bytes.AsSpan(i + 1, 2), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out byte value))
                {
                    bytes[length++] = value;
                    i += 2;
                }
                else
                {
                    bytes[length++] = bytes[i];
                }
            }

            return Strict.GetString(bytes, 0, length);
        }
        catch (ArgumentException)
        {
            throw HttpProblemException.BadRequest($"'{text}' in the address is not UTF-8 in percent-encoding");
        }
    }
}
