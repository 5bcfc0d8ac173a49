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
