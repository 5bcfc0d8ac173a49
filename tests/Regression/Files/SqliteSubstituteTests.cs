using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Regression.Files;
using Xunit;

namespace SimGraph.Tests.Regression.Files;

public sealed class SqliteSubstituteTests
{
    [Fact]
    public void A_model_for_SQL_Server_keeps_its_defaults_its_comparisons_and_its_row_version()
    {
        using var isolation = new Isolation(new() { UseSqlite = true });
        IServiceCollection services = new ServiceCollection()
            .AddDbContext<TillDb>(static options => options.UseNpgsql("Host=/no/such/socket"), ServiceLifetime.Transient);
        new SqliteSubstitute(isolation).Register(services);
        using ServiceProvider provider = services.BuildServiceProvider();
        TillDb first = provider.GetRequiredService<TillDb>(), second = provider.GetRequiredService<TillDb>();
        first.Database.EnsureCreated();
        Till till = first.Add(new Till { Name = "front", Cash = 2.5m }).Entity;
        first.SaveChanges();

        second.Set<Till>().Single(static one => one.Name == "FRONT" && one.Opened.Year > 2000).Cash++;
        second.SaveChanges();
        till.Cash++;

        Assert.Throws<DbUpdateConcurrencyException>(() => first.SaveChanges());
        Assert.Equal(3.5m, first.Set<Till>().Sum(static one => one.Cash));
    }

    private sealed class Till
    {
        public int Id { get; set; }

        public required string Name { get; set; }

        public decimal Cash { get; set; }

        public DateTime Opened { get; set; }
    }

    private sealed class TillDb(DbContextOptions<TillDb> options) : DbContext(options)
    {
        protected override void OnModelCreating(ModelBuilder modelBuilder)
        {
            modelBuilder.Entity<Till>().Property(static till => till.Name).HasColumnType("nvarchar(max)");
            modelBuilder.Entity<Till>().Property(static till => till.Opened).HasDefaultValueSql("GETDATE()");
            modelBuilder.Entity<Till>().Property<byte[]>("Version").IsRowVersion().IsRequired();
        }
    }
}
