using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using SimGraph.WebRunner;
using Xunit;

namespace SimGraph.Tests.Regression.Databases;

public sealed class FailingMigrationTests
{
    [Fact]
    public void The_model_gives_the_tables_if_the_first_migration_expects_an_older_database()
    {
        using var connection = new SqliteConnection("Data Source=:memory:");
        connection.Open();
        using var context = new NotesDb(connection);
        var database = new ContextDatabase(context);
        List<string> errors = [];

        Assert.False(database.TryMigrate(errors.Add));
        Assert.Contains("Memos", Assert.Single(errors), StringComparison.Ordinal);
        Assert.Equal(["\"Notes\""], database.CreateMissingTables());
        Assert.Empty(context.Set<Note>());
    }

    [Fact]
    public void The_model_gives_the_columns_that_no_migration_adds()
    {
        using var connection = new SqliteConnection("Data Source=:memory:");
        connection.Open();
        using var context = new PeopleDb(connection);
        var database = new ContextDatabase(context);

        Assert.True(database.TryMigrate(Assert.Fail));
        Assert.Equal(["People.Age", "People.Bio"], database.AddMissingColumns());
        Assert.Equivalent(new Person { Id = 1, Name = "Anna" }, Assert.Single(context.Set<Person>()));
        Assert.Empty(database.AddMissingColumns());
    }

    internal sealed class Person
    {
        public int Id { get; set; }

        public int Age { get; set; }

        public string? Bio { get; set; }

        public string Name { get; set; } = string.Empty;
    }

    internal sealed class PeopleDb(SqliteConnection connection) : DbContext
    {
        protected override void OnConfiguring(DbContextOptionsBuilder optionsBuilder) => optionsBuilder.UseSqlite(connection);

        protected override void OnModelCreating(ModelBuilder modelBuilder) => modelBuilder.Entity<Person>().ToTable("People");
    }

    [DbContext(typeof(PeopleDb))]
    [Migration("20240101000000_Incomplete")]
    internal sealed class Incomplete : Migration
    {
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.CreateTable("People", static table => new { Id = table.Column<int>() });
            migrationBuilder.Sql("ALTER TABLE People ADD Name TEXT; INSERT INTO People VALUES (1, 'Anna')");
        }
    }

    internal sealed class Note
    {
        public int Id { get; set; }
    }

    internal sealed class NotesDb(SqliteConnection connection) : DbContext
    {
        protected override void OnConfiguring(DbContextOptionsBuilder optionsBuilder) => optionsBuilder.UseSqlite(connection);

        protected override void OnModelCreating(ModelBuilder modelBuilder) => modelBuilder.Entity<Note>().ToTable("Notes");
    }

    [DbContext(typeof(NotesDb))]
    [Migration("20240101000000_Rename")]
    internal sealed class Rename : Migration
    {
        protected override void Up(MigrationBuilder migrationBuilder) => migrationBuilder.RenameTable("Memos", newName: "Notes");
    }
}
