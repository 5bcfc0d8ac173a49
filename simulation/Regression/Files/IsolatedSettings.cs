using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Primitives;

namespace SimGraph.Regression.Files;

/// <summary>The last source of the configuration. It has the settings of the test, and hides real connection strings and paths.</summary>
internal sealed class IsolatedSettings(Isolation isolation) : IConfigurationSource
{
    private static readonly string[] Schemes =
        ["postgres", "postgresql", "mysql", "mongodb", "mongodb+srv", "redis", "rediss", "amqp", "amqps"];

    /// <summary>Stays the last source even if the application adds others, and reads them before it builds its host.</summary>
    public void AddTo(IConfigurationBuilder builder)
    {
        bool isNew = !builder.Sources.OfType<IsolatedSettings>().Any();
        MoveToEnd(builder);
        if (isNew && builder is IConfiguration live)
        {
            ChangeToken.OnChange(live.GetReloadToken, MoveToEnd, builder);
        }
    }

    // Unlike WebApplicationBuilder, the builder of a Startup class does not show its providers.
    public IConfigurationProvider Build(IConfigurationBuilder builder) => new Provider(isolation, builder as IConfigurationRoot
        ?? new ConfigurationRoot([.. builder.Sources.TakeWhile(source => source != this).Select(source => source.Build(builder))]));

    public void MoveToEnd(IConfigurationBuilder builder)
    {
        // User secrets have the keys of real services.
        while (builder.Sources.FirstOrDefault(static source => source is FileConfigurationSource { Path: "secrets.json" }) is { } secrets)
        {
            builder.Sources.Remove(secrets);
        }

        // Its earlier entry stays, since a removal reloads all sources and so drops the values that the application has set.
        if (builder.Sources.LastOrDefault() is not IsolatedSettings)
        {
            builder.AddInMemoryCollection(isolation.Options.Settings).Add(new IsolatedSettings(isolation));
        }
    }

    private sealed class Provider(Isolation isolation, IConfigurationRoot root) : ConfigurationProvider
    {
        public override bool TryGet(string key, out string? value)
        {
            string? given = null;
            bool exists = root.Providers.TakeWhile(other => other != this).Reverse()
                .Any(other => other is not Provider && other.TryGet(key, out given));
            string? substitute = isolation.Databases.SubstituteFor(given);
            if (substitute is null && NamesServer(key, given) && !isolation.Options.Settings.ContainsKey(key))
            {
                throw isolation.Refuse($"The setting {key} may lead to a real server, for which the test has no substitute. "
                    + $"Give ApplicationOptions.Settings[\"{key}\"] a value that a test may use, or null.");
            }

            value = substitute ?? isolation.Files.SubstituteFor(given);
            return exists;
        }

        private static bool NamesServer(string key, string? value) => !string.IsNullOrWhiteSpace(value)
            && (key.Contains("ConnectionString", StringComparison.OrdinalIgnoreCase)
                || (value.Split("://") is [var scheme, _] && Schemes.Contains(scheme)));
    }
}
