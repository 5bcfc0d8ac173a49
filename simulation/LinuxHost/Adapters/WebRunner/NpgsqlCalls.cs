using System.Data.Common;
using System.Reflection;

namespace SimGraph.WebRunner;

/// <summary>Calls the methods that only an open connection of Npgsql has. The application brings its own version of that.</summary>
internal static class NpgsqlCalls
{
    /// <summary>Npgsql knows only the types that existed at its first connection. For other providers, this does nothing.</summary>
    public static void ReloadTypes(DbConnection connection) => Call(connection, "ReloadTypes");

    /// <summary>Executes a <c>COPY ... FROM stdin</c>.</summary>
    public static void Copy(DbConnection connection, string statement, string rows)
    {
        using TextWriter import = Call(connection, "BeginTextImport", statement) as TextWriter
            ?? throw new NotSupportedException("COPY needs PostgreSQL");
        import.Write(rows);
    }

    private static object? Call(DbConnection connection, string name, params object[] arguments) => connection.GetType()
        .GetMethod(name, Type.GetTypeArray(arguments))?.Invoke(connection, BindingFlags.DoNotWrapExceptions, null, arguments, null);
}
