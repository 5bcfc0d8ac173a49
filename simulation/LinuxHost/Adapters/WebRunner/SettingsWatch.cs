using System.Collections.Concurrent;
using System.Data.Common;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;
using SimGraph.Hosting.Contracts;

namespace SimGraph.WebRunner;

/// <summary>The last source of the configuration. It notes which settings the application reads, and which have no value.</summary>
internal sealed partial class SettingsWatch(ApplicationSetup setup) : IConfigurationSource
{
    private const string AnyMember = "NAME";

    private readonly ConcurrentDictionary<string, int> _missing = new(StringComparer.OrdinalIgnoreCase);
    private readonly ConcurrentDictionary<string, string?> _given = new(StringComparer.OrdinalIgnoreCase);
    private readonly ConcurrentStack<string> _suppliedConnections = new();
    private int _reads;
    private bool _hasOpenedSupplied;

    // The keys of the host begin with a lowercase letter, and have no sections.
    [GeneratedRegex("^(Logging|Serilog|Kestrel|OTEL|Metrics|Authentication:(Default|Schemes)|ForwardedHeaders|HTTPS?_PORT|ANCM|Aspire"
        + "|AllowedHosts|ReadOnlyDataProtection|[a-z][^:]*$)")]
    private static partial Regex OfFramework();

    public string[] Missing() => [.. _missing.OrderByDescending(static one => one.Value).Select(static one => one.Key)];

    public KeyValuePair<string, string?>[] Given() => _given.ToArray();

    /// <summary>Returns the keys of the supplied connection strings that may do harm, the latest first.</summary>
    public string[] Suspects(bool hasStarted) => hasStarted && _hasOpenedSupplied ? [] : [.. _suppliedConnections];

    public void OnOpening(DbConnection connection)
    {
        if (!_suppliedConnections.IsEmpty && DefaultSettings.IsSupplied(connection))
        {
            _hasOpenedSupplied = true;
        }
    }

    public IConfigurationProvider Build(IConfigurationBuilder builder)
    {
        // Unlike WebApplicationBuilder, the builder of a Startup class does not show its providers.
        IConfigurationRoot root = builder as IConfigurationRoot
            ?? new ConfigurationRoot([.. builder.Sources.TakeWhile(source => source != this).Select(source => source.Build(builder))]);
        return new Provider(this, root);
    }

    private string? OnRead(string key, string? given)
    {
        if (DefaultSettings.For(key, given) is { } supplied && !setup.WithheldSettings.Contains(key, StringComparer.OrdinalIgnoreCase))
        {
            if (DefaultSettings.IsConnectionString(key) && !_suppliedConnections.Contains(key))
            {
                _suppliedConnections.Push(key);
            }

            setup.Replaced($"the missing setting {key}");
            return supplied;
        }

        if (string.IsNullOrWhiteSpace(_given[key] = given))
        {
            _missing[key] = Interlocked.Increment(ref _reads);
        }

        return null;
    }

    private sealed class Provider(SettingsWatch watch, IConfigurationRoot root) : ConfigurationProvider
    {
        private IEnumerable<IConfigurationProvider> Others => root.Providers.TakeWhile(other => other != this).Reverse();

        public override bool TryGet(string key, out string? value)
        {
            string? given = null;
            bool isOwnValue = !OfFramework().IsMatch(key) && (Others.Any(other => other.TryGet(key, out given)) || !IsSection(key));
            value = isOwnValue ? watch.OnRead(key, given) : null;
            return value is not null;
        }

        // The binder asks for the members of a section only if it has at least one.
        public override IEnumerable<string> GetChildKeys(IEnumerable<string> earlierKeys, string? parentPath)
        {
            if (parentPath is null || parentPath.Contains(':', StringComparison.Ordinal) || IsSection(parentPath))
            {
                return earlierKeys;
            }

            if (watch._missing.TryRemove(parentPath, out int read))
            {
                watch._missing[$"{parentPath}:{AnyMember}"] = read;
            }

            return DefaultSettings.MembersOf(parentPath);
        }

        // The other providers keep what the application sets.
        public override void Set(string key, string? value)
        {
        }

        private bool IsSection(string key) => Others.Any(other => other.GetChildKeys([], key).Any());
    }
}
