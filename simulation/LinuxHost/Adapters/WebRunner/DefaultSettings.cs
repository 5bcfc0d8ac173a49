using System.Data.Common;
using System.Text.RegularExpressions;

namespace SimGraph.WebRunner;

// A repository rarely has its connection string and the key that signs its tokens. Inside the simulation, any value will do for those.
// Every other setting could change what the application does, so it is only reported.
/// <summary>Supplies the settings that are missing, or are mere placeholders.</summary>
internal static partial class DefaultSettings
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    private const string ServerDatabase = "app", FileDatabase = "simgraph.db";

    // HS256 refuses a shorter key.
    private const int KeyLengthMin = 32;

    // It is valid as text, as Base64 and as hexadecimal digits, and long enough for HS512.
    private static string SigningKey => string.Concat(Enumerable.Repeat("0123456789abcdef", 8));

    [GeneratedRegex(@"(jwt|token)(\w*:|_|)(secret_?|signing_?|security|issuersigning)?(key|secret)$|^appsettings:(secret|token)$", Options)]
    private static partial Regex KeyOfTokens();

    [GeneratedRegex(@"(jwt|token)(\w*:|_|)(valid)?(issuer|audience)$", Options)]
    private static partial Regex PartyOfTokens();

    [GeneratedRegex("^ConnectionStrings:(?!.*(redis|cache|mongo|cosmos|rabbit|bus|storage)).*(default|db|data|sql|postgre|con)", Options)]
    private static partial Regex DatabaseConnection();

    // Such as "YOUR_CONNECTION_STRING" or "<see the user secrets>". A real value has a key, a port or a file name.
    [GeneratedRegex(@"^[^=:/.]*$")]
    private static partial Regex Placeholder();

    [GeneratedRegex("^jwt(settings|options|config|configuration)?$", Options)]
    private static partial Regex SectionOfTokens();

    /// <summary>Returns null to leave a setting as it is. An environment variable is never replaced.</summary>
    public static string? For(string key, string? given)
    {
        bool lacksDatabase = Placeholder().IsMatch($"{given}") && DatabaseConnection().IsMatch(key);
        return key switch
        {
            _ when Environment.GetEnvironmentVariable(key.Replace(":", "__", StringComparison.Ordinal)) is not null => null,
            _ when $"{given}".Length < KeyLengthMin && KeyOfTokens().IsMatch(key) => SigningKey,
            _ when string.IsNullOrWhiteSpace(given) && PartyOfTokens().IsMatch(key) => "localhost",
            _ when lacksDatabase && Uses("Npgsql") => $"Host=localhost;Database={ServerDatabase};Username=postgres",
            _ when lacksDatabase && Uses("Microsoft.Data.Sqlite") => $"Data Source={FileDatabase}",
            _ when lacksDatabase && Uses("Microsoft.EntityFrameworkCore.SqlServer") => $"Server=localhost;Database={ServerDatabase}",
            _ => null,
        };
    }

    public static bool IsConnectionString(string key) => DatabaseConnection().IsMatch(key);

    /// <summary>Whether a connection leads to a database that <see cref="For"/> has supplied.</summary>
    public static bool IsSupplied(DbConnection connection) =>
        connection.Database == ServerDatabase || Path.GetFileName(connection.DataSource) == FileDatabase;

    public static string[] MembersOf(string missingSection) => SectionOfTokens().IsMatch(missingSection) ? ["Issuer"] : [];

    private static bool Uses(string library) => File.Exists(Path.Join(AppContext.BaseDirectory, $"{library}.dll"));
}
