namespace SimGraph.Soak.Nightly.State;

/// <summary>Creates the tables of soak sessions, and upgrades those of older versions.</summary>
internal static class SoakSchema
{
    private const long FileVersion = 8;

    private const string Tables =
        """
        CREATE TABLE IF NOT EXISTS session (id TEXT PRIMARY KEY, started TEXT NOT NULL, revision TEXT NOT NULL);
        CREATE TABLE IF NOT EXISTS build (session TEXT PRIMARY KEY, id TEXT NOT NULL);
        CREATE TABLE IF NOT EXISTS turn (
            session TEXT NOT NULL, number BIGINT NOT NULL, scenario TEXT NOT NULL, profile TEXT NOT NULL,
            explores BIGINT NOT NULL, first_seed BIGINT NOT NULL, runs BIGINT NOT NULL,
            virtual_seconds FLOAT NOT NULL, cpu_seconds FLOAT NOT NULL, PRIMARY KEY (session, number));
        CREATE TABLE IF NOT EXISTS failure (
            session TEXT NOT NULL, number BIGINT NOT NULL, class BIGINT NOT NULL, name TEXT NOT NULL, seed BIGINT NOT NULL,
            runs BIGINT NOT NULL, message TEXT NOT NULL, artifact TEXT, PRIMARY KEY (session, number, class, name));
        CREATE TABLE IF NOT EXISTS variant (
            session TEXT NOT NULL, number BIGINT NOT NULL, method TEXT NOT NULL, corpus TEXT NOT NULL, novel TEXT NOT NULL,
            PRIMARY KEY (session, number));
        CREATE TABLE IF NOT EXISTS sweep (
            session TEXT NOT NULL, number BIGINT NOT NULL, class BIGINT NOT NULL, name TEXT NOT NULL, variant TEXT NOT NULL,
            PRIMARY KEY (session, number, class, name));
        CREATE TABLE IF NOT EXISTS run_size (
            session TEXT NOT NULL, number BIGINT NOT NULL, class BIGINT NOT NULL, name TEXT NOT NULL, faults BIGINT NOT NULL,
            steps BIGINT NOT NULL, PRIMARY KEY (session, number, class, name));
        CREATE TABLE IF NOT EXISTS probe (
            session TEXT NOT NULL, scenario TEXT NOT NULL, name TEXT NOT NULL, hit BIGINT NOT NULL,
            PRIMARY KEY (session, scenario, name, hit));
        CREATE TABLE IF NOT EXISTS diagnosis (
            session TEXT NOT NULL, scenario TEXT NOT NULL, class BIGINT NOT NULL, name TEXT NOT NULL,
            events TEXT NOT NULL, picture TEXT NOT NULL, origin TEXT NOT NULL, PRIMARY KEY (session, scenario, class, name));
        CREATE TABLE IF NOT EXISTS explanation (
            session TEXT NOT NULL, scenario TEXT NOT NULL, class BIGINT NOT NULL, name TEXT NOT NULL, renewed BIGINT NOT NULL,
            events TEXT NOT NULL, picture TEXT NOT NULL, faults BIGINT NOT NULL, steps BIGINT NOT NULL, needs_earlier_runs BIGINT NOT NULL,
            PRIMARY KEY (session, scenario, class, name, renewed));
        CREATE TABLE IF NOT EXISTS answer (
            session TEXT NOT NULL, scenario TEXT NOT NULL, class BIGINT NOT NULL, name TEXT NOT NULL,
            fixed BIGINT NOT NULL, message TEXT NOT NULL, PRIMARY KEY (session, scenario, class, name));
        CREATE TABLE IF NOT EXISTS canary (session TEXT PRIMARY KEY, found BIGINT NOT NULL, description TEXT NOT NULL);
        CREATE TABLE IF NOT EXISTS change_session (session TEXT PRIMARY KEY);
        CREATE TABLE IF NOT EXISTS unfinished (session TEXT PRIMARY KEY, options TEXT NOT NULL, seconds FLOAT NOT NULL);
        """;

    // Version 1 has no diagnoses. Without one, its failures would be announced a second time.
    private const string Upgrade =
        """
        INSERT OR IGNORE INTO diagnosis SELECT f.session, t.scenario, f.class, f.name, '', '', ''
        FROM failure f JOIN turn t ON t.session = f.session AND t.number = f.number;
        """;

    // Versions up to 3 do not record which sessions judged a change, but only those explored seeds from 2^62 on.
    private const string MarkChanges =
        """
        INSERT OR IGNORE INTO change_session SELECT session FROM turn WHERE explores = 1 AND first_seed >= 4611686018427387904;
        """;

    // Only the workers of a fleet share work.
    private const string Leases =
        """
        CREATE TABLE IF NOT EXISTS lease (
            work TEXT PRIMARY KEY, worker TEXT NOT NULL, renewed TIMESTAMPTZ NOT NULL, duration INTERVAL NOT NULL);
        CREATE UNLOGGED TABLE IF NOT EXISTS lease_epoch (began TIMESTAMPTZ NOT NULL);
        """;

    /// <exception cref="UsageException">The file is not of this kind.</exception>
    public static void PrepareFile(SoakDatabase database, string path)
    {
        long version = (long)database.Query("PRAGMA user_version")[0][0];
        bool isEmpty = version == 0 && database.Query("SELECT 1 FROM sqlite_master").Count == 0;
        bool hasTurns = database.Query("SELECT 1 FROM sqlite_master WHERE name = 'turn'").Count > 0;
        if (isEmpty || (hasTurns && version is >= 1 and < FileVersion))
        {
            string upgrade = version == 1 ? Upgrade + MarkChanges : version < 4 ? MarkChanges : string.Empty;
            database.Execute($"BEGIN IMMEDIATE; {Tables} {upgrade} PRAGMA user_version = {FileVersion}; COMMIT");
        }
        else if (!hasTurns || version != FileVersion)
        {
            throw new UsageException($"{path} is not a file of `simgraph soak`, or is of a newer version");
        }
    }

    /// <summary>Prepares a new connection to a server. After an exception it must be closed, which ends its lock.</summary>
    public static void PrepareServer(SoakDatabase database)
    {
        // A machine that loses its power in a transaction would keep its rows locked for hours.
        database.Execute("SET idle_in_transaction_session_timeout = '1min'; SELECT pg_advisory_lock(hashtextextended('tables', 0))");
        database.Execute($"CREATE SCHEMA IF NOT EXISTS simgraph; SET search_path TO simgraph; {Tables} {Leases}");
        database.Execute("SELECT pg_advisory_unlock(hashtextextended('tables', 0))");
    }
}
