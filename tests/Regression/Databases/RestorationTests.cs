using Microsoft.EntityFrameworkCore;
using Npgsql;
using SimGraph.Regression.Databases;
using Xunit;

namespace SimGraph.Tests.Regression.Databases;

/// <summary>Restores difficult schemas in both directions. Independent queries check the rows and the schema.</summary>
public sealed class RestorationTests(DatabaseServers servers)
{
    private const string Related = """"
        create table item (id int primary key, code varchar(9) unique, boss int references item (id) on delete restrict);
        create table part (id int primary key, item int references item (id) on delete cascade);
        alter table item add favorite int references part (id) on delete set null;
        create table "o'dd; ""@`?" ("se;le""ct`" varchar(9)); create table audit (n int);
        insert into item values (0, 'a', null, null), (2, 'b', 0, null), (3, 'c', null, null);
        insert into part values (1, 0), (2, 2), (3, 3);
        update item set boss = 2, favorite = 1 where id = 0; insert into "o'dd; ""@`?" values ('x'), ('X'), ('x'), (null);
        """";

    private const string ChangeRelated = """"
        update item set code = 't' where id = 0; update item set code = 'a' where id = 2; update item set code = 'b' where id = 0;
        delete from item where id = 3; insert into item values (4, 'c', 4, 2); insert into "o'dd; ""@`?" values ('X'), ('x '), (null);
        """";

    private const string ReadRelated = """select * from item; select * from part; select * from "o'dd; ""@`?"; select * from audit;""";

    [Theory]
    [InlineData(Provider.SqliteInMemory, "UTF-8")]
    [InlineData(Provider.SqliteFile, "UTF-16le")]
    public void Sqlite_keeps_storage_classes_rowids_and_search_indexes(Provider provider, string encoding)
    {
        using var app = new TestDatabase(servers.NewDatabase(provider));
        app.Run($"""
            pragma encoding = '{encoding}'; pragma synchronous = off; {Related}
            create table kinds (v, kind as (typeof(v)) stored);
            insert into kinds values (1), (1.0), ('1'), (x'31'), (x''), (''), (null), (0.1 + 0.2), (-1.7976931348623157e308),
              (5e-324), (9e999),
              (-0.0), (-9223372036854775808), ('a' || char(0) || 'b'), (cast(x'c328' as text)), ('😀'';');
            create table pairs (a text collate nocase, b real, primary key (a, b)) without rowid; insert into pairs values ('a', 0.1);
            create virtual table words using fts5(body); insert into words values ('old word');
            create trigger added after insert on ITEM begin insert into audit values (1); end;
            create trigger removed before delete on item begin insert into audit values (2); end;
            """);
        const string Change =
            "delete from kinds; update pairs set a = 'A'; delete from words; insert into words values ('new word'), ('word')";

        AssertRestores(app, Change, """
            select rowid, v, hex(v), kind from kinds; select * from pairs; select * from words where words match 'word';
            select sql from sqlite_master; pragma foreign_keys; pragma integrity_check
            """);

        Assert.Equal("The table words is not compared, because it is a virtual table.", Assert.Single(app.Gaps.All).Reason);
    }

    [Theory]
    [InlineData("superuser")]
    [InlineData("nosuperuser")]
    public void PostgreSql_keeps_types_partitions_and_constraints(string role)
    {
        using var admin = new TestDatabase(servers.NewDatabase(Provider.PostgreSql));
        admin.Run($"create user {role} {role} password 'own'; alter database {admin.Connection.Database} owner to {role}");
        using var source = NpgsqlDataSource.Create(
            $"{admin.Connection.ConnectionString};Username={role};Password=own;Timezone=Asia/Kolkata");
        using var app = new TestDatabase(options => options.UseNpgsql(source));
        app.Run(Related + """
            create schema "Other"; create type mood as enum ('sad'); create type pair as (a int, b int);
            create table "Other".kinds (id int generated always as identity, twice int generated always as (id * 2) stored,
              b bytea, n numeric,
              f float8, r real, j jsonb, k json, a text[], m mood, p pair, z timestamptz, y timetz, i interval, c char(3), t text, e inet);
            insert into "Other".kinds values (default, default, '\x00ff', 1234567890123456789012345678901234.500, 0.1::float8 + 0.2, 'NaN',
              '{"a": [1.0]}', '{ "a":1, "a":2}', '[2:3]={NULL,"a,b"}', 'sad', '(,)', '2020-10-25 02:30:00.000001+02', '1:00-03',
              '-1 mon 2 days', 'a', '😀''; @p $1 \', '10.0.0.1');
            create table sale (id int primary key, item int references item deferrable initially deferred) partition by range (id);
            create table low partition of sale for values from (0) to (10);
            create table high (item int, id int not null); alter table sale attach partition high default;
            create table receipt (sale int); insert into sale values (1, 2), (2, 2); insert into receipt values (2), (99);
            alter table receipt add constraint late foreign key (sale) references sale on delete cascade not valid;
            comment on constraint late on receipt is 'it''s kept'; create table heir () inherits (audit); insert into heir values (7);
            create function note() returns trigger language plpgsql as 'begin insert into audit values (1); return null; end';
            create trigger plain after insert or delete on sale for each row execute function note();
            create trigger ever after insert or delete on item execute function note(); alter table item enable always trigger ever;
            create trigger never after insert on item execute function note(); alter table item disable trigger never;
            """);
        const string Change =
            """truncate "Other".kinds; update sale set id = 11 where id = 1; update sale set item = 0; delete from receipt""";

        AssertRestores(app, Change, """
            select x::text from "Other".kinds x; select tableoid, * from sale; select * from receipt;
            select tgname, tgenabled from pg_trigger where not tgisinternal; select count(*) from pg_trigger where tgenabled = 'O';
            select conname, pg_get_constraintdef(oid), obj_description(oid) from pg_constraint where contype = 'f'
            """);
    }

    [Fact]
    public void MariaDb_keeps_types_and_automatic_values()
    {
        using var app = new TestDatabase(servers.NewDatabase(Provider.MariaDb));
        app.Run("set sql_mode = 'ANSI_QUOTES,NO_AUTO_VALUE_ON_ZERO', time_zone = '+05:30'");
        app.Run(Related + """
            create table kinds (id bigint unsigned auto_increment primary key, b blob, n decimal(65, 30), f float, d double, j json,
              e enum('2', '1'), s set('a', 'b'), i bit(9), z timestamp(6) on update current_timestamp(6), y date, g point, u uuid,
              c char(36),
              t text, l varchar(9) charset latin1, o tinyint(1), twice double as (d * 2) stored);
            insert into kinds values (0, x'00ff', 1234567890123456789012345678901234.5, 1.2345678, 0.1e0 + 0.2e0, '{"a": "\\n"}',
              '1', 'a,b',
              257, '2020-10-25 02:30:00.000001', '0000-00-00', point(1, 2), uuid(), 'no guid', '😀''; @p ? \0\\', 'é', 2, default);
            insert into kinds (id, b) values (9007199254740992, ''), (9007199254740993, '');
            create table named (a varchar(9) charset latin1, b binary(2), c bit(1), primary key (a, b, c));
            insert into named values ('é', 'a', 1);
            """);

        AssertRestores(app, "delete from kinds where id <> 9007199254740992; update named set a = 'É'", "checksum table kinds, named");
    }

    private static void AssertRestores(TestDatabase app, string change, string read)
    {
        using Database database = app.Observe();
        (Snapshot Copy, string[] Rows) before = (database.Read(), app.Run(ReadRelated + read));
        app.Run(ChangeRelated + change);
        (Snapshot Copy, string[] Rows) after = (database.Read(), app.Run(ReadRelated + read));

        foreach ((Snapshot copy, string[] rows) in new[] { before, after, before })
        {
            Assert.NotEqual(rows, app.Run(ReadRelated + read));
            Assert.Contains(database.ChangesSince(copy), static row => row.Columns is [{ Name: "code", New: "a" }]);
            database.Restore(copy);
            Assert.Equal(rows, app.Run(ReadRelated + read));
            Assert.Empty(database.ChangesSince(copy));
        }
    }
}
