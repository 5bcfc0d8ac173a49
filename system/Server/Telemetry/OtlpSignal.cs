using Microsoft.Extensions.Configuration;

namespace SimGraph.Server.Telemetry;

/// <summary>The export destination for metrics or traces, from the standard OpenTelemetry variables.</summary>
/// <param name="OwnEndpoint">The complete address for this signal; null for the common endpoint.</param>
/// <param name="Variables">The environment for the exporter, with this signal's variables overriding the common ones.</param>
internal sealed record OtlpSignal(Uri? OwnEndpoint, IConfiguration Variables)
{
    private const string Common = "OTEL_EXPORTER_OTLP_";

    /// <summary>Null if the signal, METRICS or TRACES, has no endpoint or is turned off.</summary>
    /// <exception cref="FormatException">A variable is invalid. The SDK would silently use its default, such as localhost.</exception>
    public static OtlpSignal? Read(IConfiguration environment, string signal)
    {
        string own = $"{Common}{signal}_";
        string endpoint = NameOf("ENDPOINT");
        if (string.IsNullOrEmpty(environment[endpoint]) || Is("OTEL_SDK_DISABLED", "true") || Is($"OTEL_{signal}_EXPORTER", "none"))
        {
            return null;
        }

        if (!Uri.TryCreate(environment[endpoint], UriKind.Absolute, out Uri? address) || address.Scheme is not ("http" or "https"))
        {
            throw new FormatException($"{endpoint}: expected an http or https URL, such as http://collector:4317");
        }

        string protocol = NameOf("PROTOCOL");
        if (environment[protocol] is not (null or "" or "grpc" or "http/protobuf"))
        {
            throw new FormatException($"{protocol}: expected grpc or http/protobuf, found '{environment[protocol]}'");
        }

        string headers = NameOf("HEADERS");
        if (environment[headers]?.Split(',', StringSplitOptions.RemoveEmptyEntries).All(static pair => pair.Contains('=')) is false)
        {
            throw new FormatException($"{headers}: expected NAME=VALUE, with commas between several");
        }

        IEnumerable<KeyValuePair<string, string?>> overrides = environment.AsEnumerable()
            .Where(variable => variable.Key.StartsWith(own, StringComparison.Ordinal) && !string.IsNullOrEmpty(variable.Value))
            .Select(variable => KeyValuePair.Create(Common + variable.Key[own.Length..], variable.Value));
        return new OtlpSignal(
            endpoint.StartsWith(own, StringComparison.Ordinal) ? address : null,
            new ConfigurationBuilder().AddConfiguration(environment).AddInMemoryCollection(overrides).Build());

        string NameOf(string setting) => (string.IsNullOrEmpty(environment[own + setting]) ? Common : own) + setting;

        bool Is(string name, string value) => value.Equals(environment[name], StringComparison.OrdinalIgnoreCase);
    }
}
