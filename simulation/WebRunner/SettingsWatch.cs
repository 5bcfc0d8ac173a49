using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;

namespace SimGraph.WebRunner;

// A repository rarely has its connection string and the key that signs its tokens. Inside the simulation, any value will do for those two.
// Every other setting could change what the application does, so it is only reported.
/// <summary>Notes the settings that the application reads in vain, and supplies those that it safely can.</summary>
internal sealed partial class SettingsWatch(Action<string> replaced) : IConfigurationSource
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    // It is valid as text, as Base64 and as hexadecimal digits, and long enough for HS512.
    private static readonly string SigningKey = string.Concat(Enumerable.Repeat("0123456789abcdef", 8));

    private readonly ConcurrentDictionary<string, int> _missing = new(StringComparer.OrdinalIgnoreCase);
    private int _reads;

    [GeneratedRegex("^(?!.*validate).*(jwt|token|signing).*(key|secret)$|^appsettings:(secret|token)$", Options)]
    private static partial Regex KeyOfTokens { get; }

    [GeneratedRegex("^(?!.*validate).*(jwt|token).*(issuer|audience)$", Options)]
    private static partial Regex PartyOfTokens { get; }

    [GeneratedRegex("^ConnectionStrings:(?!.*(redis|cache|mongo|rabbit|azure|blob|bus|storage|config|vault))", Options)]
    private static partial Regex DatabaseConnection { get; }

    [GeneratedRegex(
        "^(Logging|Serilog|Kestrel|OTEL|Metrics|Authentication:(Default|Schemes)|ForwardedHeaders|HTTPS?_PORT|ANCM|Aspire"
            + "|AllowedHosts|ReadOnlyDataProtection|(?-i:[a-z])[^:]*$)",
        Options)]
    private static partial Regex OfFramework { get; }

    public string[] Missing() => [.. _missing.OrderByDescending(static one => one.Value).Select(static one => one.Key)];

    public IConfigurationProvider Build(IConfigurationBuilder builder) => new Provider(this, builder as IConfigurationRoot);

    private static bool Uses(string library) => File.Exists(Path.Join(AppContext.BaseDirectory, $"{library}.dll"));

    private string? Supply(string key, string? given)
    {
        const int KeyLengthMin = 32;
        bool isMissing = string.IsNullOrWhiteSpace(given);

        // A placeholder such as "YOUR_KEY" counts as missing.
        bool lacksKey = $"{given}".Length < KeyLengthMin && KeyOfTokens.IsMatch(key);
        bool lacksDatabase = !given.AsSpan().ContainsAny("=/") && DatabaseConnection.IsMatch(key);
        string? supplied = key switch
        {
            _ when lacksKey => SigningKey,
            _ when isMissing && PartyOfTokens.IsMatch(key) => "localhost",
            _ when lacksDatabase && Uses("Npgsql") => "Host=localhost;Database=app;Username=postgres",
            _ when lacksDatabase && Uses("Microsoft.Data.Sqlite") => "Data Source=simgraph.db",
            _ => null,
        };
        if (supplied is not null)
        {
            replaced($"the missing setting {key}");
        }
        else if (isMissing)
        {
            _missing[key] = Interlocked.Increment(ref _reads);
        }

        return supplied;
    }

    private sealed class Provider(SettingsWatch watch, IConfigurationRoot? root) : ConfigurationProvider
    {
        private IEnumerable<IConfigurationProvider> Others => root!.Providers.TakeWhile(other => other != this).Reverse();

        public override bool TryGet(string key, out string? value)
        {
            value = null;
            if (root is not null && !OfFramework.IsMatch(key) && !Others.Any(other => other.GetChildKeys([], key).Any()))
            {
                string? given = null;
                _ = Others.Any(other => other.TryGet(key, out given));
                value = watch.Supply(key, given);
            }

            return value is not null;
        }

        // The other providers keep what the application sets.
        public override void Set(string key, string? value)
        {
        }
    }
}
