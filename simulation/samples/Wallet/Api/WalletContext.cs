using Microsoft.EntityFrameworkCore;

namespace Wallet;

/// <summary>The tables of <c>schema.sql</c>.</summary>
internal sealed class WalletContext(DbContextOptions<WalletContext> options) : DbContext(options)
{
    public DbSet<Account> Accounts => Set<Account>();

    public DbSet<Payment> Payments => Set<Payment>();

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<Payment>().Property<int>("Number");
        modelBuilder.Entity<Payment>().HasKey("Number");
    }
}
